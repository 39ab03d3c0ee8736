//! An archive is read like its files, and what is not read is listed.

use std::io::Write;

use flate2::Compression;
use flate2::write::{DeflateEncoder, GzEncoder};
use rawzip::{CompressionMethod, ZipArchiveWriter};
use zablab_explain::{Error, Reader, Report, SkipReason};

use crate::runs::logs;
use crate::{explain, topics};

/// The offsets of fields in a record of the central directory.
const FLAGS: usize = 8;
const CRC: usize = 16;
const SIZE: usize = 24;

/// The sizes follow the data, as in an archive that was written to a stream.
fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = ZipArchiveWriter::new(Vec::new());
    for (name, content) in files {
        let file = archive.new_file(*name).compression_method(CompressionMethod::DEFLATE);
        let (mut entry, config) = file.start().expect("a valid name");
        let mut writer = config.wrap(DeflateEncoder::new(&mut entry, Compression::fast()));
        writer.write_all(content).expect("in memory");
        let (encoder, descriptor) = writer.finish().expect("in memory");
        encoder.finish().expect("in memory");
        entry.finish(descriptor).expect("in memory");
    }
    archive.finish().expect("in memory")
}

pub fn gzip(content: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(content).expect("in memory");
    encoder.finish().expect("in memory")
}

fn tar(name: &str, content: &[u8]) -> Vec<u8> {
    let mut header = tar::Header::new_ustar();
    header.set_size(content.len() as u64);
    let mut archive = tar::Builder::new(Vec::new());
    archive.append_data(&mut header, name, content).expect("a valid name");
    archive.into_inner().expect("in memory")
}

fn skipped(report: &Report) -> Vec<(&str, SkipReason)> {
    report
        .summary
        .skipped
        .iter()
        .map(|it| (it.member.as_deref().unwrap_or_default(), it.reason))
        .collect()
}

fn with_field(offset: usize, value: &[u8]) -> Vec<u8> {
    let mut bytes = zip(&[("a.log", b"INFO LOOKING")]);
    let record = bytes.windows(4).position(|it| it == b"PK\x01\x02").expect("a directory");
    bytes[record + offset..][..value.len()].copy_from_slice(value);
    bytes
}

fn error(mut bytes: &[u8]) -> Error {
    Reader::default().add(&mut bytes).expect_err("an invalid archive")
}

#[test]
fn the_logs_are_read_and_other_members_are_skipped() {
    let logs = logs("3.9-restart-leader");
    let archive = zip(&[
        ("zk1/zookeeper.log", logs[0].as_bytes()),
        ("zk1/version-2/log.1", b"ERROR data"),
        ("__MACOSX/zk1/._zookeeper.log", b"ERROR metadata"),
        ("heap.bin", b"\0\0\nERROR binary"),
        ("zk2\x1b[31m.log", logs[1].as_bytes()),
        ("zk3.log.gz", &gzip(logs[2].as_bytes())),
    ]);

    let report = explain(&[&b""[..], &archive]);
    let plain = explain(&logs);
    assert_eq!((topics(&report), report.summary.lines), (topics(&plain), plain.summary.lines));
    let rows = report.rows(0..report.summary.lines).into_iter().filter(|row| row.number == 1);
    let starts: Vec<_> = rows.map(|row| (row.file, row.member.unwrap_or_default())).collect();
    assert_eq!(starts, ["zk1/zookeeper.log", "zk2.log", "zk3.log.gz"].map(|it| (1, it.to_owned())));
}

#[test]
fn a_declared_size_beyond_the_limit_is_refused() {
    assert!(matches!(error(&with_field(SIZE, &300_000_000_u32.to_le_bytes())), Error::TooLarge));
}

#[test]
fn an_encrypted_or_damaged_archive_is_named_as_such() {
    assert!(error(&with_field(FLAGS, &[1])).to_string().contains("encrypted"));

    let whole = zip(&[("a.log", b"INFO LOOKING")]);
    let truncated = whole[..whole.len() - 30].to_vec();
    for bytes in [truncated, with_field(CRC, &[0; 4]), with_field(SIZE, &[3])] {
        assert!(error(&bytes).to_string().contains("damaged"));
    }
}

#[test]
fn archives_within_archives_are_read() {
    let logs = logs("3.9-restart-leader");
    let report = explain(&[zip(&[
        ("zk1.zip", &zip(&[("a.log", logs[0].as_bytes())])),
        ("zk2.tgz", &gzip(&tar("a.log.gz", &gzip(logs[1].as_bytes())))),
        ("zk3.tar", &tar("a.zip", &zip(&[("a.log", logs[2].as_bytes())]))),
    ])]);
    assert_eq!((topics(&report), skipped(&report)), (topics(&explain(&logs)), vec![]));
}

#[test]
fn each_skipped_member_has_its_reason() {
    let compressed = gzip(logs("3.9-restart-leader")[0].as_bytes());
    let nested = (0..4).fold(Vec::new(), |inner, _| zip(&[("z", &inner)]));
    let report = explain(&[zip(&[
        ("version-2/log.1", b"data"),
        ("heap.bin", b"\0\0"),
        ("notes.txt", b"text"),
        ("z", &nested),
        ("a.log.xz", b"\xfd7zXZ\0"),
        ("secret.zip", &with_field(FLAGS, &[1])),
        ("cut.log.gz", &compressed[..compressed.len() - 20]),
        ("cut.zip", &nested[..40]),
        ("cut.tar", &tar("a.log", b"INFO LOOKING")[..600]),
    ])]);
    assert_eq!(
        skipped(&report),
        [
            ("cut.log.gz", SkipReason::Damaged),
            ("cut.zip", SkipReason::Damaged),
            ("cut.tar", SkipReason::Damaged),
            ("secret.zip/a.log", SkipReason::Encrypted),
            ("a.log.xz", SkipReason::Compression),
            ("z/z/z/z", SkipReason::Nested),
            ("notes.txt", SkipReason::Unrecognized),
            ("heap.bin", SkipReason::Binary),
            ("version-2/log.1", SkipReason::Name),
        ]
    );
    assert_eq!(report.summary.epochs.len(), 2, "the lines before the damage are read");
    assert!(report.summary.headline.iter().any(|it| it.key == "finding.headline.skipped"));
}

#[test]
fn a_member_keeps_a_name_that_exceeds_its_tar_header() {
    // The header has room for 100 bytes, and those alone would name a directory.
    let name = format!("{}/zookeeper/0.log", "a".repeat(99));
    let mut archive = tar::Builder::new(Vec::new());
    let append = |archive: &mut tar::Builder<Vec<u8>>, name: &str| {
        let log = b"INFO LOOKING";
        let mut header = tar::Header::new_gnu();
        header.set_size(log.len() as u64);
        archive.append_data(&mut header, name, &log[..]).expect("a valid name");
    };

    append(&mut archive, &name);
    let records = [("mtime", &b"1.5"[..]), ("path", "日志/1.log".as_bytes())];
    archive.append_pax_extensions(records).expect("in memory");
    append(&mut archive, "cut/");
    append(&mut archive, "2.log");

    let report = explain(&[archive.into_inner().expect("in memory")]);
    let members = report.rows(0..report.summary.lines).into_iter().filter_map(|row| row.member);
    assert_eq!(Vec::from_iter(members), [name.as_str(), "日志/1.log", "2.log"]);
}
