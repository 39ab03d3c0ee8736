//! A static file server on the loopback interface, for use before `zablab` has been built.
//!
//! It uses only the standard library, because every dependency of `xtask` would delay the lab.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{IpAddr, Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use std::{fs, thread};

use super::status;
use crate::progress::Progress;
use crate::shell::Result;

/// The limit for the request line and headers together, in bytes.
const MAX_HEAD: u64 = 64 * 1024;
const IO_TIMEOUT: Duration = Duration::from_secs(30);
/// Windows takes seconds to refuse a connection to a free port.
const CONNECT_TIMEOUT: Duration = Duration::from_millis(200);

/// A running server. It serves the status page until the page is built.
pub struct Server {
    address: SocketAddr,
    site: Arc<Site>,
}

struct Site {
    progress: Arc<Progress>,
    page: OnceLock<PathBuf>,
    /// Whether `zablab up` will take over the port, so that the lab should link to live mode.
    offers_live: bool,
}

impl Server {
    pub fn start(port: u16, progress: Arc<Progress>, offers_live: bool) -> Result<Server> {
        let failed = |error| {
            format!("cannot listen on 127.0.0.1:{port}: {error}; choose another port with --http")
        };
        // On macOS, binding succeeds beside a listener on all addresses, such as ZooKeeper's.
        let requested = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
        if TcpStream::connect_timeout(&requested, CONNECT_TIMEOUT).is_ok() {
            return Err(failed(io::ErrorKind::AddrInUse.into()));
        }
        let listener = TcpListener::bind(requested).map_err(failed)?;
        let address = listener.local_addr().map_err(failed)?;

        let site = Arc::new(Site { progress, page: OnceLock::new(), offers_live });
        let server = Server { address, site: Arc::clone(&site) };
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let site = Arc::clone(&site);
                // An IO error affects only its own connection.
                thread::spawn(move || site.serve(&stream));
            }
        });
        Ok(server)
    }

    pub fn url(&self) -> String {
        format!("http://{}/", self.address)
    }

    /// Serves the files of `page` from now on.
    pub fn publish(&self, page: &Path) {
        self.site.page.get_or_init(|| page.to_owned());
    }

    pub fn run_forever(&self) -> ! {
        loop {
            thread::park();
        }
    }
}

impl Site {
    /// Answers one request.
    fn serve(&self, mut stream: &TcpStream) -> io::Result<()> {
        stream.set_read_timeout(Some(IO_TIMEOUT))?;
        stream.set_write_timeout(Some(IO_TIMEOUT))?;
        let lines = BufReader::new(stream.take(MAX_HEAD)).lines();
        let head = lines.take_while(|line| !line.as_ref().is_ok_and(String::is_empty));
        let head: Vec<String> = head.collect::<io::Result<_>>()?;
        let Some((request, headers)) = head.split_first() else { return Ok(()) };

        let (status, kind, body) = match self.respond(request, headers) {
            Ok((kind, body)) => ("200 OK", kind, body),
            Err(status) => (status, "text/plain", format!("{status}\n").into_bytes()),
        };

        let live = if self.offers_live { "Server-Timing: live\r\n" } else { "" };
        let mut response = format!(
            "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {}\r\n\
             Allow: GET,HEAD\r\nCache-Control: no-cache\r\nX-Content-Type-Options: nosniff\r\n\
             {live}Connection: close\r\n\r\n",
            body.len()
        )
        .into_bytes();
        if !request.starts_with("HEAD ") {
            response.extend(body);
        }
        stream.write_all(&response)
    }

    /// Returns the content type and the body, or the status of an error.
    fn respond(
        &self,
        request: &str,
        headers: &[String],
    ) -> std::result::Result<(&'static str, Vec<u8>), &'static str> {
        let [method, target, _version] = request.split(' ').collect::<Vec<_>>()[..] else {
            return Err("400 Bad Request");
        };

        let headers = headers.iter().filter_map(|header| header.split_once(':'));
        let mut hosts = headers.filter(|(name, _)| name.eq_ignore_ascii_case("host"));
        if !hosts.all(|(_, host)| is_allowed_host(host.trim())) {
            return Err("403 Forbidden");
        }
        if !["GET", "HEAD"].contains(&method) {
            return Err("405 Method Not Allowed");
        }

        let file = file_name(target).and_then(|name| Some((content_type(name), self.read(name)?)));
        file.ok_or("404 Not Found")
    }

    fn read(&self, name: &str) -> Option<Vec<u8>> {
        if let Some(page) = self.page.get() {
            return fs::read(page.join(name)).ok();
        }
        let mut files = status::status_page_files(&self.progress).into_iter();
        files.find(|(file, _)| *file == name).map(|(_, text)| text.into_bytes())
    }
}

/// Prevents DNS rebinding, by the same rule as `zablab up`: only localhost and IP addresses.
fn is_allowed_host(authority: &str) -> bool {
    let with_port = authority.rsplit_once(':').filter(|(_, port)| port.parse::<u16>().is_ok());
    let host = with_port.map_or(authority, |(host, _)| host).to_ascii_lowercase();
    let name = host.trim_end_matches('.');
    name == "localhost"
        || name.ends_with(".localhost")
        || host.trim_matches(['[', ']']).parse::<IpAddr>().is_ok()
}

/// Converts a request target to a file name, or returns `None` if it could escape the directory.
fn file_name(target: &str) -> Option<&str> {
    let name = target.split('?').next()?.strip_prefix('/')?;
    if name.is_empty() {
        return Some("index.html");
    }

    let is_plain = |part: &str| {
        let is_allowed = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
        !part.is_empty() && !part.starts_with('.') && part.chars().all(is_allowed)
    };
    if name.split('/').all(is_plain) { Some(name) } else { None }
}

fn content_type(name: &str) -> &'static str {
    match name.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("json") => "application/json",
        Some("wasm") => "application/wasm",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("webp") => "image/webp",
        Some("woff2") => "font/woff2",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::progress::Step;
    use crate::shell::root;

    fn request(server: &Server, line: &str, host: &str) -> String {
        let mut stream = TcpStream::connect(server.address).expect("the server listens");
        write!(stream, "{line} HTTP/1.1\r\nHost: {host}\r\n\r\n").expect("the connection is open");
        io::read_to_string(stream).expect("a response")
    }

    #[test]
    fn the_status_page_is_served_until_the_lab_is_published() {
        let progress = Arc::new(Progress::new());
        let server = Server::start(0, Arc::clone(&progress), true).expect("a free port");
        assert!(server.address.ip().is_loopback());
        let index = || request(&server, "GET /?lang=en", "localhost:1");
        assert!(index().contains("Building the lab"));
        let _ = progress.step(Step::Bundle, || Err::<(), _>("unexpected <script>".into()));
        assert!(index().contains("The build failed") && index().contains("unexpected &lt;script>"));
        server.publish(&root().join("www"));
        assert!(index().contains("id=\"app\"") && index().contains("Server-Timing: live\r\n"));
        assert!(request(&server, "HEAD /", "[::1]:80").ends_with("close\r\n\r\n"));
    }

    #[test]
    fn invalid_requests_are_refused() {
        let server = Server::start(0, Arc::new(Progress::new()), false).expect("a free port");
        server.publish(&root().join("www"));
        for (line, host, status) in [
            ("GET /public/icon.svg", "127.0.0.1", "200"),
            ("GET /../Cargo.toml", "localhost", "404"),
            ("GET /public/..\\..\\Cargo.toml", "localhost", "404"),
            ("GET //index.html", "localhost", "404"),
            ("GET /public", "localhost", "404"),
            ("GET /", "localhost.example", "403"),
            ("POST /", "localhost", "405"),
            ("GET", "localhost", "400"),
        ] {
            assert_eq!(request(&server, line, host).split(' ').nth(1), Some(status), "{line}");
        }
    }
}
