//! The page's files over HTTP: from a folder, or from the binary itself.
//!
//! Only what the folder holds, and read only: nothing here knows what the files are for. Whoever
//! builds the page puts compressed copies beside the files (`www/tools/plugins.ts`); nothing is
//! compressed here.

use std::borrow::Cow;
use std::io::{self, Read};
use std::path::{Component, Path, PathBuf};

use axum::Extension;
use axum::body::Body;
use axum::http::header::{
    ACCEPT_ENCODING, CACHE_CONTROL, CONTENT_ENCODING, CONTENT_SECURITY_POLICY, CONTENT_TYPE,
    HeaderName, REFERRER_POLICY, VARY, X_CONTENT_TYPE_OPTIONS,
};
use axum::http::{HeaderMap, HeaderValue, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use flate2::read::GzDecoder;

/// What the page may load, as the page says it itself, and who may frame it.
const POLICY: &str = concat!(include_str!("../../../www/csp.txt"), "; frame-ancestors 'self'");
/// An embed may be framed by anybody, also by slides in a file, which no `frame-ancestors` can
/// name. It shows a simulation, and neither reads nor changes anything of the real servers.
const EMBED_POLICY: &str = include_str!("../../../www/csp.txt");
/// Where an installed page is, seen from the folder of the program.
const INSTALLED: &str = "../share/zablab/page";
/// The build names these files after their content.
const NAMED_BY_CONTENT: &str = "assets/";
const FOR_EVER: &str = "public, max-age=31536000, immutable";
/// Ask whether it is still the same before using it again.
const ASK_AGAIN: &str = "no-cache";

/// The endings of the compressed copies and the names of their codings, the smallest first.
const CODINGS: [(&str, &str); 2] = [(".br", "br"), (GZIP, "gzip")];
const GZIP: &str = ".gz";

/// Where the files are.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Page {
    /// In this folder.
    Folder(PathBuf),
    /// In the program.
    Embedded,
}

/// What `build.rs` found: without a page, an empty folder and the reason.
static EMBEDDED: include_dir::Dir<'_> = include_dir::include_dir!("$PAGE");
/// Why the program has no page.
pub const WHY_NONE: &str = env!("NO_PAGE");

impl Page {
    /// The page in the folder that was asked for, else the installed one, else the built-in one.
    ///
    /// # Errors
    /// The folder that was asked for is none.
    pub fn find(asked: Option<&Path>) -> Result<Option<Page>, String> {
        let program = std::env::current_exe().unwrap_or_default();
        let installed = program.parent().map(|folder| folder.join(INSTALLED));
        match (asked, installed) {
            (Some(folder), _) if !folder.is_dir() => {
                Err(format!("{} is not a folder", folder.display()))
            }
            (Some(folder), _) => Ok(Some(Page::Folder(folder.to_owned()))),
            (None, Some(folder)) if folder.is_dir() => Ok(Some(Page::Folder(folder))),
            (None, _) => Ok(Page::embedded()),
        }
    }

    fn embedded() -> Option<Page> {
        (!EMBEDDED.entries().is_empty()).then_some(Page::Embedded)
    }

    async fn read(&self, name: &Path) -> io::Result<Cow<'static, [u8]>> {
        match self {
            Page::Folder(folder) => tokio::fs::read(folder.join(name)).await.map(Cow::Owned),
            Page::Embedded => match EMBEDDED.get_file(name) {
                Some(file) => Ok(Cow::Borrowed(file.contents())),
                None => Err(io::ErrorKind::NotFound.into()),
            },
        }
    }

    /// The smallest form of a file that the client takes, and its coding if it has one.
    async fn read_for(&self, name: &Path, client: &HeaderMap) -> io::Result<Form> {
        for (ending, coding) in CODINGS {
            if accepts(client, coding)
                && let Ok(bytes) = self.read(&with_ending(name, ending)).await
            {
                return Ok((bytes, Some(coding)));
            }
        }
        match self.read(name).await {
            // The program has no plain copy of what it has compressed.
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                let packed = self.read(&with_ending(name, GZIP)).await.map_err(|_| error)?;
                let mut plain = Vec::new();
                GzDecoder::new(&*packed).read_to_end(&mut plain)?;
                Ok((Cow::Owned(plain), None))
            }
            read => Ok((read?, None)),
        }
    }
}

/// Marks an answer as a file of the page: without a page, `/` is the list of the real servers.
#[derive(Clone)]
struct OfPage;

type Form = (Cow<'static, [u8]>, Option<&'static str>);

/// The file that a path of a URL means, in a form that the client takes.
pub async fn answer(page: &Page, url_path: &str, client: &HeaderMap) -> Response {
    let Some(name) = file_name(url_path) else {
        return StatusCode::NOT_FOUND.into_response();
    };
    let (bytes, coding) = match page.read_for(&name, client).await {
        Ok((Cow::Borrowed(bytes), coding)) => (Body::from(bytes), coding),
        Ok((Cow::Owned(bytes), coding)) => (Body::from(bytes), coding),
        Err(error) => return failed(&error).into_response(),
    };
    let cache = if name.starts_with(NAMED_BY_CONTENT) { FOR_EVER } else { ASK_AGAIN };
    let about =
        [(CONTENT_TYPE, content_type(&name)), (CACHE_CONTROL, cache), (VARY, "accept-encoding")];
    let coding = coding.map(|coding| [(CONTENT_ENCODING, coding)]);
    (about, coding, Extension(OfPage), bytes).into_response()
}

/// True if the client says that it takes a coding. Its order of preference does not matter here:
/// who takes several gets the smallest.
fn accepts(client: &HeaderMap, coding: &str) -> bool {
    let named = client.get_all(ACCEPT_ENCODING).iter().filter_map(|value| value.to_str().ok());
    named.flat_map(|value| value.split(',')).any(|one| {
        let (name, weight) = one.split_once(';').unwrap_or((one, "q=1"));
        let weight = weight.trim().strip_prefix("q=").and_then(|weight| weight.parse().ok());
        name.trim().eq_ignore_ascii_case(coding) && weight.is_none_or(|weight: f32| weight > 0.0)
    })
}

fn with_ending(name: &Path, ending: &str) -> PathBuf {
    let mut name = name.as_os_str().to_owned();
    name.push(ending);
    name.into()
}

/// What every answer of this server says, whatever it is: a browser may only do what the page
/// needs with it.
pub async fn guard(asked: Uri, mut response: Response) -> Response {
    let may_be_framed = is_embed(&asked) && response.extensions().get::<OfPage>().is_some();
    let guards: [(HeaderName, &'static str); 3] = [
        (CONTENT_SECURITY_POLICY, if may_be_framed { EMBED_POLICY } else { POLICY }),
        (X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (REFERRER_POLICY, "no-referrer"),
    ];
    for (name, value) in guards {
        response.headers_mut().insert(name, HeaderValue::from_static(value));
    }
    response
}

/// True for the page with the parameter `embed` (`docs/learn/embedding.md`).
fn is_embed(asked: &Uri) -> bool {
    let mut parameters = asked.query().unwrap_or_default().split('&');
    matches!(asked.path(), "/" | "/index.html")
        && parameters.any(|one| one == "embed" || one.starts_with("embed="))
}

fn failed(error: &io::Error) -> StatusCode {
    match error.kind() {
        io::ErrorKind::NotFound
        | io::ErrorKind::IsADirectory
        | io::ErrorKind::NotADirectory
        | io::ErrorKind::InvalidFilename => StatusCode::NOT_FOUND,
        _ => StatusCode::INTERNAL_SERVER_ERROR,
    }
}

/// The file, relative to the page; `None` for what could lead out of it. No file of the page has
/// a name that a URL would have to escape.
fn file_name(url_path: &str) -> Option<PathBuf> {
    let name = Path::new(url_path.trim_start_matches('/'));
    let inside = name.components().all(|part| matches!(part, Component::Normal(_)));
    if !inside || url_path.contains(['%', '\\']) {
        return None;
    }
    Some(if url_path.ends_with('/') { name.join("index.html") } else { name.to_owned() })
}

fn content_type(name: &Path) -> &'static str {
    match name.extension().and_then(|extension| extension.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js" | "mjs") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("json" | "map") => "application/json",
        Some("wasm") => "application/wasm",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("ico") => "image/x-icon",
        Some("woff2") => "font/woff2",
        Some("txt" | "md") => "text/plain; charset=utf-8",
        Some(_) | None => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use axum::body::to_bytes;

    use super::*;
    use crate::testing::TempDir;

    fn client(encodings: &'static str) -> HeaderMap {
        HeaderMap::from_iter([(ACCEPT_ENCODING, HeaderValue::from_static(encodings))])
    }

    /// Status, kind, how long it may be kept, and the content, for a client that takes it plain.
    async fn get(page: &Page, url_path: &str) -> (u16, String, String, Vec<u8>) {
        let response = answer(page, url_path, &HeaderMap::new()).await;
        let header = |name| {
            let value = response.headers().get(name).map(|value| value.to_str());
            value.map_or(String::new(), |value| value.expect("it is text").to_owned())
        };
        let (kind, cache) = (header(CONTENT_TYPE), header(CACHE_CONTROL));
        let status = response.status().as_u16();
        let body = to_bytes(response.into_body(), 1 << 20).await.expect("it is in memory");
        (status, kind, cache, body.to_vec())
    }

    fn folder() -> TempDir {
        let dir = TempDir::new();
        let page = dir.path().join("page");
        fs::create_dir_all(page.join("assets")).expect("a folder");
        fs::write(page.join("index.html"), "<p>").expect("a file");
        fs::write(page.join("assets/core-1a.wasm"), b"\0asm").expect("a file");
        fs::write(dir.path().join("secret"), "outside").expect("a file");
        dir
    }

    #[tokio::test]
    async fn files_have_their_kind_and_age() {
        let dir = folder();
        let page = Page::Folder(dir.path().join("page"));
        let html = "text/html; charset=utf-8";
        let index = (200, html.to_owned(), ASK_AGAIN.to_owned(), b"<p>".to_vec());
        assert_eq!(get(&page, "/").await, index);
        assert_eq!(get(&page, "/index.html").await, index);
        let (status, kind, cache, bytes) = get(&page, "/assets/core-1a.wasm").await;
        assert_eq!((status, kind.as_str(), cache.as_str()), (200, "application/wasm", FOR_EVER));
        assert_eq!(bytes, b"\0asm");
        assert_eq!(content_type(Path::new("a.js")), "text/javascript; charset=utf-8");
        assert_eq!(content_type(Path::new("a.css")), "text/css; charset=utf-8");
        assert_eq!(content_type(Path::new("a.json")), "application/json");
        assert_eq!(content_type(Path::new("a.svg")), "image/svg+xml");
    }

    /// The coding and the content for a client that takes these codings.
    async fn form(page: &Page, url_path: &str, encodings: &'static str) -> (String, Vec<u8>) {
        let response = answer(page, url_path, &client(encodings)).await;
        assert_eq!(response.headers()[VARY], "accept-encoding", "{url_path} {encodings}");
        let coding = response.headers().get(CONTENT_ENCODING);
        let coding = coding.map_or("", |coding| coding.to_str().expect("it is text")).to_owned();
        let body = to_bytes(response.into_body(), 1 << 22).await.expect("it is in memory");
        (coding, body.to_vec())
    }

    fn packed(plain: &[u8]) -> Vec<u8> {
        let mut packed = Vec::new();
        let mut encoder = flate2::read::GzEncoder::new(plain, flate2::Compression::best());
        encoder.read_to_end(&mut packed).expect("it is in memory");
        packed
    }

    #[tokio::test]
    async fn a_client_gets_the_smallest_form_that_it_takes() {
        let dir = folder();
        let page = Page::Folder(dir.path().join("page"));
        let write = |name: &str, bytes: &[u8]| {
            fs::write(dir.path().join("page").join(name), bytes).expect("a file");
        };
        let html = ["/index.html", "/"];
        write("index.html.gz", b"gzip's");
        write("index.html.br", b"brotli's");
        for (encodings, coding, body) in [
            ("gzip, deflate, br, zstd", "br", "brotli's"),
            ("gzip;q=1.0, br;q=0.5", "br", "brotli's"),
            ("gzip, br;q=0", "gzip", "gzip's"),
            ("GZIP ; q=0.1", "gzip", "gzip's"),
            ("deflate", "", "<p>"),
            ("identity", "", "<p>"),
            ("", "", "<p>"),
        ] {
            for url in html {
                let expected = (coding.to_owned(), body.as_bytes().to_vec());
                assert_eq!(form(&page, url, encodings).await, expected, "{url} {encodings}");
            }
        }
        // Nothing is smaller than this file.
        let wasm = form(&page, "/assets/core-1a.wasm", "gzip, br").await;
        assert_eq!(wasm, (String::new(), b"\0asm".to_vec()));
        // Its kind is that of the file, and not of its form.
        let response = answer(&page, "/", &client("br")).await;
        assert_eq!(response.headers()[CONTENT_TYPE], "text/html; charset=utf-8");
    }

    #[tokio::test]
    async fn what_is_only_there_compressed_is_unpacked_for_who_wants_it_plain() {
        let dir = folder();
        let page = Page::Folder(dir.path().join("page"));
        fs::write(dir.path().join("page/a.js.gz"), packed(b"let a;")).expect("a file");
        assert_eq!(form(&page, "/a.js", "").await, (String::new(), b"let a;".to_vec()));
        fs::write(dir.path().join("page/b.js.gz"), b"no gzip").expect("a file");
        assert_eq!(get(&page, "/b.js").await.0, 500);
    }

    #[tokio::test]
    async fn what_is_no_file_of_the_page_is_not_found() {
        let dir = folder();
        let page = Page::Folder(dir.path().join("page"));
        for url in [
            "/assets",
            "/assets/",
            "/nothing",
            "/index.html/x",
            "/../secret",
            "/assets/../../secret",
            "/%2e%2e/secret",
            "/..\\secret",
            "//etc/passwd",
            &format!("/{}", "a".repeat(5000)),
        ] {
            let (status, _, _, body) = get(&page, url).await;
            assert_eq!((status, body), (404, Vec::new()), "{url}");
        }
    }

    #[test]
    fn no_url_leads_out_of_the_page() {
        assert_eq!(file_name("/"), Some("index.html".into()));
        assert_eq!(file_name("/a/b.js"), Some("a/b.js".into()));
        assert_eq!(file_name("//etc/passwd"), Some("etc/passwd".into()));
        for url in ["/../secret", "/a/../../secret", "/%2e%2e/secret"] {
            assert_eq!(file_name(url), None, "{url}");
        }
    }

    #[tokio::test]
    async fn every_answer_says_what_a_browser_may_do() {
        let response = guard(Uri::from_static("/"), StatusCode::NOT_FOUND.into_response()).await;
        let policy = response.headers()[CONTENT_SECURITY_POLICY].to_str().expect("it is text");
        let rules: Vec<&str> = policy.split("; ").collect();
        for rule in [
            "default-src 'none'",
            "script-src 'self' 'wasm-unsafe-eval'",
            "worker-src 'self'",
            "connect-src 'self'",
            "frame-ancestors 'self'",
        ] {
            assert!(rules.contains(&rule), "{rule} in {policy}");
        }
        assert!(!policy.contains("unsafe-inline") && !policy.contains("'unsafe-eval'"));
        assert_eq!(response.headers()[X_CONTENT_TYPE_OPTIONS], "nosniff");
    }

    #[tokio::test]
    async fn only_an_embed_may_be_framed_by_others() {
        let dir = folder();
        let page = Page::Folder(dir.path().join("page"));
        for (url, policy) in [
            ("/?embed", EMBED_POLICY),
            ("/index.html?lang=en&embed=1", EMBED_POLICY),
            ("/?embedded", POLICY),
            ("/?lang=embed", POLICY),
            ("/servers?embed", POLICY),
        ] {
            let file = answer(&page, "/", &HeaderMap::new()).await;
            let response = guard(Uri::from_static(url), file).await;
            assert_eq!(response.headers()[CONTENT_SECURITY_POLICY], policy, "{url}");
        }
        let list = guard(Uri::from_static("/?embed"), StatusCode::OK.into_response()).await;
        assert_eq!(list.headers()[CONTENT_SECURITY_POLICY], POLICY);
        assert!(!EMBED_POLICY.contains("frame-ancestors"));
    }

    #[test]
    fn a_folder_that_is_asked_for_must_be_there() {
        let dir = folder();
        let page = dir.path().join("page");
        assert_eq!(Page::find(Some(&page)), Ok(Some(Page::Folder(page.clone()))));
        assert!(Page::find(Some(&page.join("index.html"))).is_err());
        assert!(Page::find(None).is_ok_and(|page| page == Page::embedded()));
    }

    #[cfg(feature = "page")]
    #[tokio::test]
    async fn the_built_in_page_is_the_built_one() {
        assert_eq!(Page::embedded(), Some(Page::Embedded));
        let (status, kind, _, body) = get(&Page::Embedded, "/").await;
        assert_eq!((status, kind.as_str()), (200, "text/html; charset=utf-8"));
        assert!(String::from_utf8_lossy(&body).contains("id=\"app\""));
        let (coding, gzip) = form(&Page::Embedded, "/", "gzip").await;
        assert_eq!((coding.as_str(), gzip.len() < body.len()), ("gzip", true));
        let (coding, brotli) = form(&Page::Embedded, "/", "gzip, br").await;
        assert_eq!((coding.as_str(), brotli.len() < gzip.len()), ("br", true));
        assert_eq!(get(&Page::Embedded, "/../Cargo.toml").await.0, 404);
    }
}
