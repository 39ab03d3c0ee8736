//! Comparison of distinguished names, and name constraints.
//!
//! Source: RFC 5280, sections 4.2.1.10 and 7.1; the JDK's `NameConstraintsExtension`.

use std::mem::discriminant;
use std::net::{IpAddr, Ipv6Addr};

use pkcs8::der::asn1::AnyRef;
use pkcs8::der::{Decode, Reader, SliceReader};
use rustls::CertificateError;
use x509_parser::asn1_rs::Tag;
use x509_parser::extensions::{GeneralName, GeneralSubtree, NameConstraints, ParsedExtension};
use x509_parser::x509::{AttributeTypeAndValue, X509Name};

use super::certificate::{Certificate, attribute_text};
use crate::common::report_text::escape_control_chars;
use crate::server::net::subject::attribute_keyword;

/// An attribute's OID, its string type if significant, and its value.
type Attribute = (Vec<u8>, Option<u32>, Vec<u8>);

/// Returns whether two distinguished names are equal. For common attributes, case, repeated spaces
/// and the choice between `PrintableString` and `UTF8String` are ignored.
pub fn is_same_name(a: &X509Name<'_>, b: &X509Name<'_>) -> bool {
    // Compare attribute counts first, because normalizing a long, peer-supplied name is expensive.
    a.as_raw() == b.as_raw()
        || (a.iter_attributes().count() == b.iter_attributes().count()
            && canonical_attributes(a, false) == canonical_attributes(b, false))
}

/// Returns the canonical attributes of each relative distinguished name. With `is_loose`, all
/// strings are normalized.
fn canonical_attributes(name: &X509Name<'_>, is_loose: bool) -> Vec<Vec<Attribute>> {
    let attribute = |attribute: &AttributeTypeAndValue<'_>| {
        let id = attribute.attr_type().as_bytes();
        let tag = attribute.attr_value().tag();
        let is_text = [Tag::PrintableString, Tag::Utf8String].contains(&tag);
        match attribute.as_str() {
            Ok(text) if is_loose || (is_text && attribute_keyword(id).is_some()) => {
                let words: Vec<&str> = text.split(' ').filter(|word| !word.is_empty()).collect();
                (id.to_vec(), None, words.join(" ").to_uppercase().to_lowercase().into_bytes())
            }
            _ => (id.to_vec(), Some(tag.0), attribute.as_slice().to_vec()),
        }
    };
    let sorted = |mut attributes: Vec<_>| {
        attributes.sort();
        attributes
    };
    name.iter().map(|part| sorted(part.iter().map(attribute).collect())).collect()
}

/// Checks the certificates `below` an issuer, leaf first, against its name constraints.
///
/// With `as_java`, a common name that looks like a host is used in place of a missing alternative
/// name of that type, an empty DNS constraint permits nothing, and a trailing dot is significant.
pub fn check_name_constraints(
    issuer: &Certificate<'_>,
    below: &[&Certificate<'_>],
    as_java: bool,
) -> Result<(), CertificateError> {
    let Some(constraints) = constraints_of(issuer)? else { return Ok(()) };
    let constrained = below.iter().enumerate().filter(|(at, it)| *at == 0 || !it.is_self_issued());
    for (_, certificate) in constrained {
        let emails: Vec<String> =
            certificate.subject().iter_email().filter_map(attribute_text).collect();
        let mut names = certificate.alternative_names().to_vec();
        if names.is_empty() {
            names.extend(emails.iter().map(|email| GeneralName::RFC822Name(email)));
        }

        let common = if as_java { certificate.common_name() } else { None };
        let common = common.as_deref().and_then(CommonHost::parse);
        let host = common.as_ref().map(CommonHost::as_general_name);
        let host = host.filter(|host| !names.iter().any(|name| is_same_type(name, host)));

        let subject = certificate.subject();
        let has_subject = subject.iter().next().is_some();
        let subject =
            if has_subject { Some(GeneralName::DirectoryName(subject.clone())) } else { None };
        let mut all = names.iter().chain(&host).chain(&subject);
        if let Some(name) = all.find(|name| !is_allowed(name, constraints, as_java)) {
            let name = describe(name);
            let issuer = issuer.name();
            let reason = format!("{name} violates the name constraints of {issuer}");
            return Err(certificate.invalid_error(reason));
        }
    }
    Ok(())
}

/// Returns an issuer's name constraints. Rejects those that x509-parser would silently skip:
/// unparsable subtree lists, and subtrees with a minimum or maximum.
fn constraints_of<'c, 'a>(
    issuer: &'c Certificate<'a>,
) -> Result<Option<&'c NameConstraints<'a>>, CertificateError> {
    let mut extensions = issuer.extensions().iter();
    let Some(extension) = extensions.find(|it| it.oid.as_bytes() == [0x55, 29, 30]) else {
        return Ok(None);
    };
    if let ParsedExtension::NameConstraints(parsed) = extension.parsed_extension() {
        let lists = parsed.permitted_subtrees.iter().chain(&parsed.excluded_subtrees);
        if count_subtree_fields(extension.value) == Some(lists.flatten().count()) {
            return Ok(Some(parsed));
        }
    }
    Err(issuer.invalid_error("its name constraints are malformed or have a minimum or maximum"))
}

fn count_subtree_fields(extension: &[u8]) -> Option<usize> {
    let mut level = vec![AnyRef::from_der(extension).ok()?];
    // Descend three levels: the subtree lists, their subtrees, and the subtrees' fields.
    for _ in 0..3 {
        for parent in std::mem::take(&mut level) {
            let mut reader = SliceReader::new(parent.value()).ok()?;
            while !reader.is_finished() {
                level.push(reader.decode().ok()?);
            }
        }
    }
    Some(level.len())
}

fn is_allowed(name: &GeneralName<'_>, constraints: &NameConstraints<'_>, as_java: bool) -> bool {
    let compare = |subtrees: &Option<Vec<GeneralSubtree<'_>>>, is_exclusion| -> Vec<_> {
        let bases = subtrees.iter().flatten().map(|subtree| &subtree.base);
        let of_type = bases.filter(|base| is_same_type(name, base));
        of_type.map(|base| is_within(name, base, is_exclusion, as_java)).collect()
    };
    let permitted = compare(&constraints.permitted_subtrees, false);
    let excluded = compare(&constraints.excluded_subtrees, true);
    !matches!(name, GeneralName::Invalid(..))
        && (permitted.is_empty() || permitted.contains(&Some(true)))
        && excluded.iter().all(|is_within| *is_within == Some(false))
}

fn is_same_type<'a>(a: &GeneralName<'a>, b: &GeneralName<'a>) -> bool {
    discriminant(a) == discriminant(b) || matches!(b, GeneralName::Invalid(..))
}

/// Returns whether `name` is in the subtree of `base`, or `None` if they cannot be compared.
fn is_within(
    name: &GeneralName<'_>,
    base: &GeneralName<'_>,
    is_exclusion: bool,
    as_java: bool,
) -> Option<bool> {
    match (name, base) {
        (GeneralName::DNSName(name), GeneralName::DNSName(base))
            if as_java
                && !is_exclusion
                && (base.is_empty() || name.ends_with('.') != base.ends_with('.')) =>
        {
            Some(false)
        }
        (GeneralName::DNSName(name), GeneralName::DNSName(base)) => {
            let [name, base] = [name, base].map(|it| it.trim_end_matches('.').to_ascii_lowercase());
            let covers_base = name.split_once('*').is_some_and(|(_, rest)| base.ends_with(rest));
            let is_below = name == base || name.ends_with(&format!(".{base}"));
            let is_in_domain = (base.is_empty() || base.starts_with('.')) && name.ends_with(&base);
            Some(is_below || is_in_domain || (is_exclusion && covers_base))
        }
        (GeneralName::RFC822Name(name), GeneralName::RFC822Name(base)) => {
            let [name, base] = [name, base].map(|it| it.to_ascii_lowercase());
            let (_, host) = name.rsplit_once('@')?;
            Some(name == base || host == base || (base.starts_with('.') && host.ends_with(&base)))
        }
        (GeneralName::IPAddress(address), GeneralName::IPAddress(base)) => {
            let (network, mask) = base.split_at(base.len() / 2);
            // As in Java, a network with host bits, such as 10.0.0.1/8, permits nothing.
            let is_inside =
                |((a, n), m): ((&u8, &u8), &u8)| a & m == if is_exclusion { n & m } else { *n };
            let mut bytes = address.iter().zip(network).zip(mask);
            Some(address.len() == network.len() && bytes.all(is_inside))
        }
        (GeneralName::DirectoryName(name), GeneralName::DirectoryName(base)) => {
            // Java also normalizes Unicode, so it may find a match where this comparison does not.
            let mut attributes = name.iter_attributes().chain(base.iter_attributes());
            let is_exact = attributes.all(|it| it.as_str().is_ok_and(str::is_ascii));
            if is_exclusion && !is_exact {
                return None;
            }
            let [name, base] = [name, base].map(|it| canonical_attributes(it, is_exclusion));
            Some(name.starts_with(&base))
        }
        _ => None,
    }
}

/// The host that a common name stands for.
enum CommonHost<'a> {
    Address(Vec<u8>),
    Name(&'a str),
}

impl CommonHost<'_> {
    /// Returns `None` for a common name that no constraint applies to, such as a person's name.
    fn parse(name: &str) -> Option<CommonHost<'_>> {
        if let Some(octets) = parse_java_ipv4(name) {
            // Java takes a plain number for an address, but cannot convert it to an `iPAddress`.
            return if name.contains('.') { Some(CommonHost::Address(octets)) } else { None };
        }

        let without_zone = name.split_once('%').map_or(name, |(address, _)| address);
        if let Ok(address) = without_zone.parse::<Ipv6Addr>() {
            return Some(CommonHost::Address(address.octets().into()));
        }
        if is_host_name(name) { Some(CommonHost::Name(name)) } else { None }
    }

    fn as_general_name(&self) -> GeneralName<'_> {
        match self {
            CommonHost::Address(octets) => GeneralName::IPAddress(octets),
            CommonHost::Name(name) => GeneralName::DNSName(name),
        }
    }
}

/// Parses an address like Java's `textToNumericFormatV4`. It has one to four decimal numbers, the
/// last of which fills the remaining bytes: `10.1` is `10.0.0.1`.
fn parse_java_ipv4(text: &str) -> Option<Vec<u8>> {
    let is_decimal = text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    if !is_decimal || text.len() > "255.255.255.255".len() {
        return None;
    }

    let mut numbers = text.split('.');
    let last = numbers.next_back()?.parse::<u32>().ok()?.to_be_bytes();
    let mut octets = numbers.map(|number| number.parse().ok()).collect::<Option<Vec<u8>>>()?;
    let (overflow, rest) = last.split_at_checked(octets.len())?;
    if rest.is_empty() || overflow.iter().any(|byte| *byte != 0) {
        return None;
    }
    octets.extend(rest);
    Some(octets)
}

/// Returns whether `name` has the syntax of Java's `DNSName`. Unlike there, a wildcard or a
/// trailing dot is allowed: host name verification accepts both, so they must not evade a
/// constraint.
fn is_host_name(name: &str) -> bool {
    let is_label = |label: &str| {
        let has_valid_chars = label.chars().all(|c| c.is_ascii_alphanumeric() || "-*".contains(c));
        has_valid_chars && !label.is_empty() && !label.starts_with('-')
    };
    name.trim_end_matches('.').split('.').all(is_label)
}

/// Parses the address in an `iPAddress` alternative name.
pub fn ip_address(octets: &[u8]) -> Option<IpAddr> {
    let v4 = <[u8; 4]>::try_from(octets).map(IpAddr::from);
    v4.or_else(|_| <[u8; 16]>::try_from(octets).map(IpAddr::from)).ok()
}

/// Formats a name in OpenSSL's notation, for use in messages.
pub fn describe(name: &GeneralName<'_>) -> String {
    match name {
        GeneralName::DNSName(name) => format!("DNS:{}", escape_control_chars(name)),
        GeneralName::RFC822Name(name) => format!("email:{}", escape_control_chars(name)),
        GeneralName::URI(name) => format!("URI:{}", escape_control_chars(name)),
        GeneralName::IPAddress(octets) => {
            ip_address(octets).map_or("an invalid IP address".into(), |it| format!("IP:{it}"))
        }
        GeneralName::DirectoryName(_) => "its distinguished name".into(),
        _ => "an alternative name".into(),
    }
}
