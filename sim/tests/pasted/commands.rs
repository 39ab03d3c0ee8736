//! zkCli commands.

use proptest::prelude::*;
use zablab_core::zkcli::pasted::Note::{self, Kept, NotComment, Replaced, Undecoded};
use zablab_core::zkcli::pasted::read_commands;
use zablab_sim::runs::play;
use zablab_sim::script::parse;

fn read(text: &str) -> (String, Option<Note>) {
    let [command] = &read_commands(text)[..] else { panic!("not one command: {text}") };
    (command.line.clone(), command.note)
}

#[test]
fn comments_prompts_and_markup_are_dropped() {
    for (written, clean) in [
        ("ls / # what is there", "ls /"),
        ("get /a #watch", "get /a"),
        ("ls / #a #b", "ls /"),
        ("get /a // don't use -w", "get /a"),
        ("delete /a ＃ 'tis gone", "delete /a"),
        ("create /q5 v #创建节点", "create /q5 v"),
        ("create /a # no data", "create /a"),
        ("set /a #ff0000 # red", "set /a #ff0000"),
        ("set /a 'x # y' # z", "set /a 'x # y'"),
        ("getEphemerals #mine", "getEphemerals"),
        ("quit # done", "quit"),
        ("[zk: h:2181(CONNECTED) 26] [zk: [::1]:2181(CONNECTED) 8] get /a watch", "get /a watch"),
        ("> `[zkshell: 9]ls /` lists the root", "ls /"),
        ("`[zk: h(CONNECTED) 0]` ls /", "ls /"),
        ("\u{feff}1. $ set /a `x`", "set /a `x`"),
        ("```bash\r\n# list\r\nls /\r\n```", "ls /"),
        ("Run this:\n[zk] ls /\n[zk1, zookeeper]\n[zk: h(CONNECTED) 1]", "ls /"),
    ] {
        assert_eq!(read(written), (clean.to_owned(), None), "{written}");
    }
}

#[test]
fn invalid_typography_is_corrected_without_touching_data() {
    for (written, clean, c) in [
        ("create /q1 “hello world”", "create /q1 \"hello world\"", '“'),
        ("create /a “x # y” # z", "create /a \"x # y\"", '“'),
        ("set /a ‘it’s \"so\"’", "set /a 'it’s \"so\"'", '‘'),
        ("set /a \"x y”", "set /a \"x y\"", '”'),
        ("create –e /q3 x", "create -e /q3 x", '–'),
        ("create －e /订单（旧） 你好，世界", "create -e /订单（旧） 你好，世界", '－'),
        ("ls ／", "ls /", '／'),
        ("ｌｓ ／ａ中／b", "ls /ａ中/b", 'ｌ'),
        ("g\u{200b}et /a", "get /a", '\u{200b}'),
        ("ls\u{a0}-R\u{a0}/", "ls -R /", '\u{a0}'),
        ("set /a\u{3000}x", "set /a x", '\u{3000}'),
        ("set -v ２ /a x", "set -v 2 /a x", '２'),
        ("setAcl /a world：anyone：r", "setAcl /a world:anyone:r", '：'),
    ] {
        assert_eq!(read(written), (clean.to_owned(), Some(Replaced(c))), "{written}");
    }
}

#[test]
fn ambiguous_lines_are_unchanged_and_name_the_character() {
    for (line, note) in [
        ("create /q2 ‘a’", Some(Kept('‘'))),
        ("set /a “你好”", Some(Kept('“'))),
        ("get /app\u{200b}", Some(Kept('\u{200b}'))),
        ("create /a –e", Some(Kept('–'))),
        ("create /a\u{3000}b", Some(Kept('\u{3000}'))),
        ("addauth digest bob：secret", Some(Kept('：'))),
        ("set /a {“k”: “v”}", Some(Kept('“'))),
        ("create /a #创建节点", Some(NotComment('#'))),
        ("create /a #ff0000 world:anyone:rz", Some(NotComment('#'))),
        ("set /a \"\u{fffd}\"", Some(Undecoded('\u{fffd}'))),
        ("set /a #ff0000", None),
        ("set /a //host/x", None),
        ("get /a#b", None),
        ("set /a 你好，世界！", None),
        ("set /a \"‘a’ – b\"", None),
        ("set /a 👩\u{200d}💻", None),
        ("frob # 注释，", None),
    ] {
        assert_eq!(read(line), (line.to_owned(), note), "{line}");
    }
}

#[test]
fn a_stored_console_line_is_not_corrected() {
    let script = "given revision 1\ngiven established\nc: cli \"create /a v # x\"\n\
                  advance 1s\nexpect not exists(1,/a)";
    play(&parse(script).expect("valid"), true).expect("the command fails, as it did when stored");
}

proptest! {
    #[test]
    fn any_data_without_spaces_is_kept(data in "[#/“”‘’–－：\u{200b}\u{a0}`>$a中]{1,6}") {
        for line in [format!("create /a {data}"), format!("set /a{data} {data}")] {
            prop_assert_eq!(read(&line).0, line);
        }
    }

    #[test]
    fn no_text_panics(text in "(set |ls |\\[zk: 1\\]|[#/“”'\"–\u{200b}\u{3000}`>~1. \n]){0,12}") {
        read_commands(&text);
        let _ = parse(&text);
        zablab_sim::formats::input::identify(&text);
    }
}
