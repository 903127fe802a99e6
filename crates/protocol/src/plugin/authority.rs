//! Lets the clients that are built on gRPC's C core, such as Python's, call over a Unix socket.
//!
//! They send the socket's path as the `:authority` header, for example `tmp%2Fubx.sock`, and the `h2` crate resets every
//! stream with a `%` there. They write that header without compression, so each `%` can be overwritten in place. This
//! changes no length, and therefore nothing else in the connection.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use tokio::io::{AsyncRead, ReadBuf};

const PREFACE_BYTES: usize = 24;
const FRAME_HEADER_BYTES: usize = 9;
const HEADERS_FRAME: u8 = 1;
/// The header's name after its length, as HPACK encodes it.
const NAME: &[u8] = b"\x0a:authority";
/// HPACK adds the next byte to this length.
const LONG_VALUE: u8 = 127;

/// The reading half of a connection.
pub(super) struct PlainAuthority<R> {
    reader: R,
    frames: Frames,
}

struct Frames {
    header: Vec<u8>,
    /// The bytes until the next frame.
    remaining: usize,
    field: Field,
}

/// The position in the payload of a frame.
#[derive(Clone, Copy, PartialEq)]
enum Field {
    OtherFrame,
    /// The number of bytes of [`NAME`] that have matched.
    Name(usize),
    Length,
    LongLength,
    /// The number of bytes that remain.
    Value(usize),
}

impl<R> PlainAuthority<R> {
    pub(super) fn new(reader: R) -> Self {
        Self { reader, frames: Frames { header: Vec::new(), remaining: PREFACE_BYTES, field: Field::OtherFrame } }
    }
}

impl<R: AsyncRead + Unpin> AsyncRead for PlainAuthority<R> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let start = buffer.filled().len();
        ready!(Pin::new(&mut self.reader).poll_read(context, buffer))?;
        buffer.filled_mut()[start..].iter_mut().for_each(|byte| self.frames.advance(byte));
        Poll::Ready(Ok(()))
    }
}

impl Frames {
    fn advance(&mut self, byte: &mut u8) {
        if self.remaining > 0 {
            self.remaining -= 1;
            self.field = self.field.advance(byte);
            return;
        }
        self.header.push(*byte);
        if let Ok([high, middle, low, kind, ..]) = <[u8; FRAME_HEADER_BYTES]>::try_from(&self.header[..]) {
            self.remaining = u32::from_be_bytes([0, high, middle, low]) as usize;
            self.field = if kind == HEADERS_FRAME { Field::Name(0) } else { Field::OtherFrame };
            self.header.clear();
        }
    }
}

impl Field {
    fn advance(self, byte: &mut u8) -> Self {
        match self {
            Self::OtherFrame => self,
            Self::Name(matched) if *byte != NAME[matched] => Self::Name(usize::from(*byte == NAME[0])),
            Self::Name(matched) if matched + 1 < NAME.len() => Self::Name(matched + 1),
            Self::Name(_) => Self::Length,
            // A compressed value, or one that is longer than any path.
            Self::Length | Self::LongLength if *byte > LONG_VALUE => Self::Name(0),
            Self::Length if *byte == LONG_VALUE => Self::LongLength,
            Self::Length => Self::Value(usize::from(*byte)),
            Self::LongLength => Self::Value(usize::from(LONG_VALUE) + usize::from(*byte)),
            Self::Value(0) => Self::Name(0),
            Self::Value(remaining) => {
                if *byte == b'%' {
                    *byte = b'-';
                }
                Self::Value(remaining - 1)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::AsyncReadExt as _;

    use super::*;

    #[tokio::test]
    async fn only_the_authority_of_a_headers_frame_changes() {
        let frame = |kind, authority: &[u8]| {
            [&[0, 0, 19, kind, 0, 0, 0, 0, 1], b"\x40".as_slice(), NAME, b"\x05", authority, b"%"].concat()
        };
        let connection = |authority| [vec![0; PREFACE_BYTES], frame(0, b"a%2Fb"), frame(1, authority)].concat();
        let (sent, mut received) = (connection(b"a%2Fb"), Vec::new());
        PlainAuthority::new(&sent[..]).read_to_end(&mut received).await.unwrap();
        assert_eq!(received, connection(b"a-2Fb"));
    }
}
