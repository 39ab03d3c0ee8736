use proptest::prelude::*;

use super::*;
use crate::config::{JavaOption, ServerConfig, Sources};

/// Loads a JAAS file and returns the `Server` section's users as `name=password`, or the error.
fn load(jaas: &str, lines: &str, options: &[(&str, Option<&str>)]) -> Result<String, String> {
    let option = |(name, value): &(&str, Option<&str>)| JavaOption {
        name: (*name).into(),
        value: value.map(String::from),
    };
    let options: Vec<JavaOption> = options.iter().map(option).collect();
    let zoo_cfg = format!("dataDir=/d\nclientPort=1\njava.security.auth.login.config=/j\n{lines}");
    let sources = Sources { zoo_cfg: &zoo_cfg, options: &options, ..Sources::default() };
    let mut config = ServerConfig::read(&sources).map_err(|refusal| refusal.error.to_string())?;
    config.add_users(jaas).map_err(|error| error.to_string())?;
    assert!(!format!("{config:?}").contains("secret"));
    let users = config.core.auth.sasl_users.ok_or("no SASL")?;
    let users = users.iter().map(|(name, password)| format!("{name}={}", password.reveal()));
    Ok(users.collect::<Vec<_>>().join(" "))
}

fn section(body: &str) -> String {
    format!("Server {{ {DIGEST_MODULE} {body}; }};")
}

#[test]
fn comments_escapes_and_words_are_read_as_in_java() {
    for (body, expected) in [
        ("required// user_old=\"x\"\n user_a=b", "a=b"),
        ("required/* user_old=\"x\" */user_a=b//c\n", "a=b"),
        ("required /*/ user_old=\"x\" /*/ user_a=b/**/", "a=b"),
        ("required / user_old=\"x\"\n user_a=b", "a=b"),
        ("required // comment\r user_a=b", "a=b"),
        ("required /* comment *//\n user_old=x\n user_a=b", "a=b"),
        ("required /\r\n user_a=b //\n user_c=d", "a=b c=d"),
        ("OPTIONAL user_a=\"//b/*\" \"user_c@d\"=é$_*-.1", "a=//b/* c@d=é$_*-.1"),
        (r#"required user_a="\101\60\477\0\8\u0041""#, "a=A0'7\08u0041"),
        (r#"required user_a="\a\b\f\n\r\t\v\\\"""#, "a=\u{7}\u{8}\u{c}\n\r\t\u{b}\\\""),
        ("required user_a=b\u{a0}c\u{1}user_d=\"\"", "a=b\u{a0}c d="),
        (
            "required user_a=old user_a=b user_c=old; x.PlainLoginModule optional user_c=d",
            "a=b c=d",
        ),
    ] {
        assert_eq!(load(&section(body), "", &[]).as_deref(), Ok(expected), "{body}");
    }
}

#[test]
fn syntax_errors_name_the_line() {
    let value = "a value in double quotes";
    for (body, line, expected) in [
        ("mandatory user_a=b", 1, "required, requisite, sufficient or optional"),
        ("required\r\n\r\nuser_a='b'", 3, value),
        ("required\r\ruser_a=123", 3, value),
        ("required user_a=-b", 1, value),
        ("required user_a=${b}", 1, "an option or ;"),
        ("required user_a=b!c", 1, "an option or ;"),
        ("required user_a@b=c", 1, "="),
        ("required user_a=b, user_c=d", 1, "an option or ;"),
        ("required user_a=b/c\n", 1, "double quotes around a word that contains /"),
        ("required\n# user_a=b\n", 2, "// to start a comment, not #"),
        ("required user_a=\"b\rc\"", 1, "a closing double quote"),
        ("required user_a=\"\u{fffd}\"", 1, "a value in UTF-8"),
        ("required /* user_a=b", 1, "*/"),
        ("required; }", 1, "the name of a section"),
        ("required; };\nServer { a required", 2, "a section name that is not already defined"),
        ("required;\nx.Krb5LoginModule optional", 2, "a DigestLoginModule"),
    ] {
        let expected = format!("JAAS file, line {line}: expected {expected}");
        assert_eq!(load(&section(body), "", &[]), Err(expected), "{body}");
    }
}

#[test]
fn an_empty_section_counts_as_missing() {
    let error = load("Server { };", "sessionRequireClientSASLAuth=true", &[]);
    assert_eq!(error, Err("the JAAS file has no section Server".into()));
}

#[test]
fn properties_are_expanded_or_rejected() {
    let options = [
        ("p", Some("old")),
        ("p", Some("secret")),
        ("nested", Some("${p}")),
        ("empty", Some("")),
        ("unknown", Some("old")),
        ("unknown", None),
        ("zookeeper.q", Some("old")),
    ];
    let password =
        |value| load(&section(&format!("required user_a=\"{value}\"")), "q=new", &options);
    for (value, expected) in [
        ("${p}", "secret"),
        ("1${p}${/}${empty}${p}2", "1secret/secret2"),
        ("\\44{p}", "secret"),
        ("${nested}", "${p}"),
        ("${{p}}${p}${p", "${{p}}secret${p"),
    ] {
        assert_eq!(password(value), Ok(format!("a={expected}")));
    }
    for value in ["${missing}", "${unknown}", "${user.name}", "${zookeeper.q}", "${}"] {
        assert!(password(value).is_err_and(|error| error.contains(value)), "{value}");
    }
    assert!(password("${empty}").is_err_and(|error| error.ends_with("a non-empty value")));
}

#[test]
fn unused_sections_may_refer_only_to_defined_or_jvm_properties() {
    let with = |value: &str| {
        let client = format!("Client {{ x.Krb5LoginModule required keyTab=\"{value}\"; }};");
        load(&(client + &section("required user_a=b")), "", &[])
    };
    assert_eq!(with("${user.home}/k").as_deref(), Ok("a=b"));
    assert!(with("${missing}").is_err());
}

#[test]
fn the_super_password_replaces_the_one_in_the_file() {
    let line = "SASLAuthenticationProvider.superPassword=secret";
    let (with_super, without) = (section("required user_super=old"), section("required user_a=b"));
    assert_eq!(load(&with_super, line, &[]).as_deref(), Ok("super=secret"));
    assert_eq!(load(&without, line, &[]).as_deref(), Ok("a=b"));
    for value in [None, Some("")] {
        let option = ("zookeeper.SASLAuthenticationProvider.superPassword", value);
        assert!(load(&with_super, "", &[option]).is_err(), "{value:?}");
    }
}

#[test]
fn a_learner_logs_in_with_the_first_module_that_has_a_user_name() {
    let module = |options| format!("{DIGEST_MODULE} required {options};");
    let modules = ["password=x", "username=a password=b", "username=c password=d"].map(module);
    let settings = JaasSettings::default();
    let file = JaasFile::parse(&format!("L {{ {} }};", modules.concat()), &settings);
    let expected = Login { username: "a".into(), password: Password::new("b") };
    assert_eq!(file.and_then(|file| file.login("L")), Ok(expected));
}

proptest! {
    #[test]
    fn arbitrary_text_does_not_panic(text in "([A-Za-zé_.0-9]{1,4}|[${};=\"\\\\#/* \r\n]){0,40}") {
        for text in [text.clone(), section(&format!("required user_a=\"{text}\""))] {
            let _ = JaasFile::parse(&text, &JaasSettings::default());
        }
    }
}
