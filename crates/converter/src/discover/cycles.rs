//! Orders resources by their references, and breaks each cycle at its weakest one.

use super::links::Strength;

/// All references from one resource to another.
pub(super) struct Edge {
    pub target: usize,
    pub strength: Strength,
    pub is_dropped: bool,
}

#[derive(Clone, Copy)]
enum Mark {
    New,
    /// With its position in the current path.
    Open(usize),
    Done,
}

/// Returns `nodes`, each after the targets of its remaining edges. The search does not recurse, because a chain can be long.
pub(super) fn order(nodes: impl Iterator<Item = usize>, edges: &mut [Vec<Edge>]) -> Vec<usize> {
    let (mut marks, mut order) = (vec![Mark::New; edges.len()], Vec::new());
    for start in nodes {
        if !matches!(marks[start], Mark::New) {
            continue;
        }

        marks[start] = Mark::Open(0);
        // Each node, with the edge that is being followed.
        let mut path = vec![(start, 0)];
        while let Some(&(node, at)) = path.last() {
            let last = path.len() - 1;
            match edges[node]
                .get(at)
                .map(|edge| (edge.target, if edge.is_dropped { Mark::Done } else { marks[edge.target] }))
            {
                None => {
                    marks[node] = Mark::Done;
                    order.push(node);
                    path.pop();
                }
                Some((_, Mark::Done)) => path[last].1 += 1,
                Some((target, Mark::New)) => {
                    marks[target] = Mark::Open(path.len());
                    path.push((target, 0));
                }
                Some((_, Mark::Open(first))) => {
                    let strength = |position: &usize| edges[path[*position].0][path[*position].1].strength;
                    let weakest = (first..=last).rev().min_by_key(strength).unwrap_or(last);
                    edges[path[weakest].0][path[weakest].1].is_dropped = true;
                    path.drain(weakest + 1..).for_each(|(node, _)| marks[node] = Mark::New);
                }
            }
        }
    }

    order
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_weakest_edge_of_a_cycle_is_dropped() {
        let edge = |target, strength| Edge { target, strength, is_dropped: false };
        // A key's policy mentions a role, whose policy needs a bucket that the key encrypts.
        let mut edges = [
            vec![edge(1, Strength::Mention)],
            vec![edge(2, Strength::Property)],
            vec![edge(0, Strength::Essential)],
            vec![edge(1, Strength::Mention)],
        ];
        assert_eq!(order(0..4, &mut edges), [0, 2, 1, 3]);
        assert_eq!(edges.map(|edges| edges[0].is_dropped), [true, false, false, false]);
    }
}
