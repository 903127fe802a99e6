//! Regional availability of resource types.
//!
//! Stored apart from the records, so that adding a region changes only this table. Types with the same availability
//! share a bitset.

/// For every record, the regions that offer its type.
#[derive(Debug, Clone, Copy)]
pub struct Regions {
    /// All known regions, sorted.
    names: &'static [&'static str],
    /// Concatenated bitsets. Bit `n` corresponds to `names[n]`.
    sets: &'static [u64],
    /// The 1-based set index of each record, or 0 if unknown.
    of_record: &'static [u16],
}

/// The backing tables of [`Regions`].
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Packed {
    /// Concatenated bitsets.
    pub sets: Vec<u64>,
    /// The 1-based set index of each record, or 0 if unknown.
    pub of_record: Vec<u16>,
}

impl Regions {
    /// Creates a table from sorted region names and the output of [`pack`].
    #[must_use]
    pub const fn new(names: &'static [&'static str], sets: &'static [u64], of_record: &'static [u16]) -> Self {
        Self { names, sets, of_record }
    }

    /// All known regions, sorted.
    #[must_use]
    pub const fn names(self) -> &'static [&'static str] {
        self.names
    }

    /// Whether the record at `position` is available in `region`, or `None` if either is unknown.
    #[must_use]
    pub fn is_offered(self, position: usize, region: &str) -> Option<bool> {
        let index = self.names.binary_search(&region).ok()?;
        self.contains(self.set_index(position)?, index)
    }

    /// The regions that offer the type of the record at `position`, in ascending order; `None` when nothing is known.
    #[must_use]
    pub fn offering(self, position: usize) -> Option<impl Iterator<Item = &'static str> + Clone> {
        let set = self.set_index(position)?;
        let offered = move |index| self.contains(set, index) == Some(true);
        Some(self.names.iter().enumerate().filter(move |(index, _)| offered(*index)).map(|(_, name)| *name))
    }

    /// The 0-based set index of a record.
    fn set_index(self, position: usize) -> Option<usize> {
        usize::from(*self.of_record.get(position)?).checked_sub(1)
    }

    fn contains(self, set: usize, index: usize) -> Option<bool> {
        let word = self.sets.get(set * words(self.names.len()) + index / BITS)?;
        Some(word >> (index % BITS) & 1 == 1)
    }
}

const BITS: usize = u64::BITS as usize;

/// The number of words per set.
const fn words(regions: usize) -> usize {
    regions.div_ceil(BITS)
}

/// Builds the tables. Each record has one boolean per region, in sorted region order, or `None` if unknown.
///
/// Returns `None` for more than 65,535 distinct sets.
#[must_use]
pub fn pack<'a>(regions: usize, records: impl IntoIterator<Item = Option<&'a [bool]>>) -> Option<Packed> {
    let mut packed = Packed::default();
    let mut known: std::collections::BTreeMap<&[bool], u16> = std::collections::BTreeMap::new();
    for offered in records {
        let Some(offered) = offered else {
            packed.of_record.push(0);
            continue;
        };
        let next = u16::try_from(known.len() + 1).ok()?;
        let number = *known.entry(offered).or_insert_with(|| {
            let mut set = vec![0_u64; words(regions)];
            for (index, _) in offered.iter().enumerate().filter(|(_, offered)| **offered) {
                if let Some(word) = set.get_mut(index / BITS) {
                    *word |= 1 << (index % BITS);
                }
            }
            packed.sets.append(&mut set);
            next
        });
        packed.of_record.push(number);
    }
    Some(packed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn availability_round_trips() {
        // The last two counts need more than one word per set.
        for count in [1, 3, 64, 65, 130] {
            let names: Vec<&'static str> = (0..count).map(|number| &*format!("r{number:03}").leak()).collect();
            let records: Vec<Option<Vec<bool>>> = (0..9_usize)
                .map(|record| (record != 4).then(|| (0..count).map(|region| region % (record % 5 + 1) == 0).collect()))
                .collect();
            let packed = pack(count, records.iter().map(Option::as_deref)).expect("there are few sets");
            let regions = Regions::new(names.leak(), packed.sets.leak(), packed.of_record.leak());
            for (position, record) in records.iter().enumerate() {
                for (index, name) in regions.names().iter().enumerate() {
                    let expected = record.as_ref().map(|offered| offered[index]);
                    assert_eq!(regions.is_offered(position, name), expected, "{position} {name} of {count}");
                }
                let offering = regions.offering(position).map(Iterator::count);
                assert_eq!(offering, record.as_ref().map(|offered| offered.iter().filter(|one| **one).count()));
            }
            assert_eq!(regions.is_offered(9, "r000"), None);
            assert_eq!(regions.is_offered(0, "elsewhere"), None);
        }
    }

    #[test]
    fn equal_sets_are_deduplicated() {
        let (one, other) = ([true, false], [true, true]);
        let packed = pack(2, [Some(&one[..]), Some(&other[..]), None, Some(&one[..])]);
        assert_eq!(packed, Some(Packed { sets: vec![1, 3], of_record: vec![1, 2, 0, 1] }));
    }

    #[test]
    fn corrupt_tables_return_none() {
        let check = |regions: Regions| {
            assert_eq!(regions.is_offered(0, "a"), None);
            assert!(regions.offering(0).is_none_or(|offering| offering.count() == 0));
        };
        check(Regions::new(&[], &[], &[]));
        check(Regions::new(&["a"], &[], &[7]));
        check(Regions::new(&["a"], &[1], &[0]));
        check(Regions::new(&["a"], &[1], &[u16::MAX]));
    }
}
