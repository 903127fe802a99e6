//! Removes descriptions and whitespace from a schema while it is received. They are most of its size.

/// Compacts a JSON document that arrives in chunks. The default also empties its descriptions.
#[derive(Default)]
pub struct Compactor {
    json: Vec<u8>,
    state: State,
    /// The current string is a description, which becomes empty.
    dropping: bool,
    keeps_descriptions: bool,
}

#[derive(Default, Clone, Copy)]
enum State {
    #[default]
    OutsideString,
    InString,
    AfterBackslash,
}

impl Compactor {
    /// Creates a compactor that removes whitespace, and descriptions unless `keeps_descriptions` is set.
    pub fn new(keeps_descriptions: bool) -> Self {
        Self { keeps_descriptions, ..Self::default() }
    }

    /// Appends the next chunk, which may end anywhere.
    pub fn push(&mut self, mut chunk: &[u8]) {
        while let Some(&byte) = chunk.first() {
            let mut length = 1;
            match (self.state, byte) {
                (State::OutsideString, b' ' | b'\t' | b'\r' | b'\n') => {}
                (State::OutsideString, b'"') => {
                    self.dropping = !self.keeps_descriptions && self.json.ends_with(br#""description":"#);
                    self.json.push(byte);
                    self.state = State::InString;
                }
                (State::OutsideString, _) | (State::InString, b'"') => {
                    self.json.push(byte);
                    self.state = State::OutsideString;
                }
                (State::InString, b'\\') => self.string_content(&[byte], State::AfterBackslash),
                (State::InString | State::AfterBackslash, _) => {
                    length += memchr::memchr2(b'"', b'\\', &chunk[1..]).unwrap_or(chunk.len() - 1);
                    self.string_content(&chunk[..length], State::InString);
                }
            }
            chunk = &chunk[length..];
        }
    }

    /// Returns the compact document.
    pub fn finish(self) -> Vec<u8> {
        self.json
    }

    fn string_content(&mut self, content: &[u8], next: State) {
        if !self.dropping {
            self.json.extend_from_slice(content);
        }
        self.state = next;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_description_strings_are_emptied_at_any_chunk_size() {
        let json = r#"{ "description" : "a \" é \\", "p": {"description": {"default": "\"description\": \\"}}, "n": [1, ""] }"#;
        let expected = r#"{"description":"","p":{"description":{"default":"\"description\": \\"}},"n":[1,""]}"#;
        for size in 1..=json.len() {
            let mut compactor = Compactor::default();
            json.as_bytes().chunks(size).for_each(|chunk| compactor.push(chunk));
            assert_eq!(compactor.finish(), expected.as_bytes(), "chunks of {size}");
        }
    }
}
