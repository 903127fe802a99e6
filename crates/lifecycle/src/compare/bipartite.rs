//! Finds a maximum matching between two lists, in which an element may fit several of the other list.

/// Returns the partner of each right-hand element, if any, using augmenting paths. `fits[l]` lists the candidates of
/// the left-hand element `l`.
pub(super) fn maximum_matching(fits: &[Vec<usize>], right_length: usize) -> Vec<Option<usize>> {
    let mut owners: Vec<Option<usize>> = vec![None; right_length];
    // The number of pairs at the last visit. An element that led nowhere cannot lead anywhere until that has changed.
    let (mut seen, mut pairs) = (vec![None; right_length], 0);
    for start in 0..fits.len() {
        // The path holds left-hand elements with their next candidate. An explicit stack avoids overflow on long lists.
        let mut path: Vec<(usize, usize)> = vec![(start, 0)];
        while let Some((left, next)) = path.last_mut() {
            let Some(candidate) = fits[*left].get(*next).copied() else {
                path.pop();
                continue;
            };
            *next += 1;
            if seen[candidate].replace(pairs) == Some(pairs) {
                continue;
            }
            match owners[candidate] {
                Some(owner) => path.push((owner, 0)),
                None => {
                    for (left, next) in path.drain(..) {
                        owners[fits[left][next - 1]] = Some(left);
                    }
                    pairs += 1;
                }
            }
        }
    }
    owners
}
