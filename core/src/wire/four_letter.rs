//! The four-letter words: admin commands that a client sends instead of a connect request.

/// All of ZooKeeper's four-letter words, including those that this server rejects.
const WORDS: [&[u8; 4]; 18] = [
    b"ruok", b"srvr", b"stat", b"mntr", b"conf", b"isro", b"cons", b"envi", b"dump", b"wchs",
    b"wchc", b"wchp", b"dirs", b"crst", b"srst", b"gtmk", b"stmk", b"hash",
];

/// The `stmk` command, the only one with an argument (eight bytes).
pub(crate) const SET_TRACE_MASK: &[u8; 4] = b"stmk";

/// Returns whether the first four bytes of a connection are a four-letter word.
pub(crate) fn is_four_letter_word(first: [u8; 4]) -> bool {
    WORDS.contains(&&first)
}
