//! The texts of a recording, which may come from anyone.

use zablab_core::text::shorten;
use zablab_core::wire::client::Request;

/// The maximum number of characters that are shown of a text from the file.
const TEXT_MAX: usize = 200;

/// Shortens a text from the file, and makes it safe to print to a terminal.
pub(super) fn printable(text: &str) -> String {
    let chars = text.trim().chars().map(|c| if c.is_whitespace() { ' ' } else { c });
    let safe: String = chars.filter(|c| !c.is_control()).collect();
    shorten(&safe, TEXT_MAX)
}

/// Names a client's request with its path, such as `create /a`.
pub(super) fn describe_request(request: &Request) -> String {
    // `Create2` and `GetChildren2` are the same calls in a client's API.
    let mut op = format!("{:?}", request.op());
    op[..1].make_ascii_lowercase();
    let path = request.path().map_or("", |path| &**path);
    printable(&format!("{} {path}", op.trim_end_matches('2')))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_a_shortened_text_once() {
        let longest = "锁".repeat(TEXT_MAX);
        assert_eq!(printable(&format!("{longest}\x1b")), longest);

        let shortened = printable(&format!("{longest}xy"));
        assert_eq!(shortened, format!("{longest}…"));
        assert_eq!(printable(&shortened), shortened);
    }
}
