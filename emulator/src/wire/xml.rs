//! XML responses and escaping, including the envelopes of the AWS Query protocol.

use super::response::Response;

pub(crate) fn document(status: u16, body: String) -> Response {
    Response::new(status, "text/xml", body)
}

/// Wraps a result in the Query response envelope.
pub(crate) fn result(operation: &str, namespace: &str, result: &str, request_id: &str) -> Response {
    document(
        200,
        format!(
            "<{operation}Response xmlns=\"{namespace}\"><{operation}Result>{result}</{operation}Result>\
             <ResponseMetadata><RequestId>{request_id}</RequestId></ResponseMetadata></{operation}Response>"
        ),
    )
}

/// Builds a Query error response.
pub(crate) fn error(status: u16, namespace: &str, code: &str, message: &str, request_id: &str) -> Response {
    let side = if status < 500 { "Sender" } else { "Receiver" };
    let message = escape(message);
    document(
        status,
        format!(
            "<ErrorResponse xmlns=\"{namespace}\"><Error><Type>{side}</Type><Code>{code}</Code>\
             <Message>{message}</Message></Error><RequestId>{request_id}</RequestId></ErrorResponse>"
        ),
    )
}

/// Escapes element content and removes control characters.
pub(crate) fn escape(text: &str) -> String {
    quick_xml::escape::partial_escape(text).replace(char::is_control, "")
}

/// Builds an element with text content. Unlike [`escape`], it preserves tabs and line breaks.
pub(crate) fn element(name: &str, text: &str) -> String {
    let mut content = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '&' => content.push_str("&amp;"),
            '<' => content.push_str("&lt;"),
            '>' => content.push_str("&gt;"),
            '"' => content.push_str("&quot;"),
            // A parser would turn a literal carriage return into a line feed.
            '\r' => content.push_str("&#xD;"),
            '\t' | '\n' | ' '.. => content.push(character),
            _ => {}
        }
    }
    format!("<{name}>{content}</{name}>")
}
