//! Tests that certificate chains are accepted or rejected as in Java.

use rcgen::{
    BasicConstraints, CertificateParams, CidrSubnet, CustomExtension, DistinguishedName, DnType,
    DnValue, ExtendedKeyUsagePurpose, GeneralSubtree, IsCa, Issuer, KeyPair, KeyUsagePurpose,
    NameConstraints,
};
use rustls::pki_types::{CertificateDer, UnixTime};

use super::certificate::Role;
use super::trust::TrustVerifier;
use crate::server::net::tls_error::describe_certificate_error;

const NETSCAPE_CERT_TYPE: &[u64] = &[2, 16, 840, 1, 113_730, 1, 1];
const POLICIES: &[u64] = &[2, 5, 29, 32];
/// A DER-encoded policy list that contains the policy 1.2.3.
const ONE_POLICY: &[u8] = &[0x30, 6, 0x30, 4, 6, 2, 0x2a, 3];

fn name(common: &str) -> DistinguishedName {
    let mut name = DistinguishedName::new();
    name.push(DnType::CommonName, common);
    name
}

fn leaf(edit: impl FnOnce(&mut CertificateParams)) -> CertificateParams {
    let mut params = CertificateParams::default();
    params.distinguished_name = name("zk1.example");
    params.is_ca = IsCa::ExplicitNoCa;
    edit(&mut params);
    params
}

fn ca(common: &str, edit: impl FnOnce(&mut CertificateParams)) -> CertificateParams {
    leaf(|params| {
        params.distinguished_name = name(common);
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        edit(params);
    })
}

fn add_extension(params: &mut CertificateParams, id: &[u64], content: &[u8], is_critical: bool) {
    let mut extension = CustomExtension::from_oid_content(id, content.to_vec());
    extension.set_criticality(is_critical);
    params.custom_extensions.push(extension);
}

/// Signs each certificate with the one before it, and returns them leaf first.
fn issue(from_root: Vec<CertificateParams>) -> Vec<CertificateDer<'static>> {
    let mut chain = Vec::new();
    let mut issuer = None;
    for params in from_root {
        let key = KeyPair::generate().expect("a key");
        let signed = match &issuer {
            Some(issuer) => params.signed_by(&key, issuer),
            None => params.self_signed(&key),
        };
        chain.insert(0, signed.expect("signing failed").der().clone());
        issuer = Some(Issuer::new(params, key));
    }
    chain
}

/// Validates a chain whose last certificate is trusted.
fn validate(chain: &[CertificateDer<'static>], role: Role) -> Result<(), String> {
    let trust = TrustVerifier::new(chain[chain.len() - 1..].to_vec()).expect("a root");
    let outcome = trust.validate(&chain[0], &chain[1..], UnixTime::now(), role);
    outcome.map_err(|error| describe_certificate_error(&error))
}

/// Checks the result in both roles. `refusal` is a substring of the expected error.
#[track_caller]
fn check(from_root: Vec<CertificateParams>, refusal: Option<&str>) {
    let chain = issue(from_root);
    for role in [Role::Client, Role::Server] {
        match (validate(&chain, role), refusal) {
            (Ok(()), None) => {}
            (Err(reason), Some(expected)) if reason.contains(expected) => {}
            (outcome, _) => panic!("expected {refusal:?}, found {outcome:?}"),
        }
    }
}

fn root() -> CertificateParams {
    ca("root", |_| {})
}

#[test]
fn leaves_that_java_accepts_are_accepted() {
    check(vec![root(), ca("zk1", |_| {})], None);
    let any = leaf(|it| it.extended_key_usages = vec![ExtendedKeyUsagePurpose::Any]);
    check(vec![root(), any], None);
    check(vec![root(), leaf(|it| add_extension(it, POLICIES, ONE_POLICY, true))], None);
}

#[test]
fn the_usage_of_a_leaf_is_enforced() {
    let encrypts = leaf(|it| it.key_usages = vec![KeyUsagePurpose::KeyEncipherment]);
    check(vec![root(), encrypts], Some("\"CN=zk1.example\": its key usage lacks digitalSignature"));
    let for_servers = leaf(|it| it.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth]);
    let netscape_server = leaf(|it| add_extension(it, NETSCAPE_CERT_TYPE, &[3, 2, 6, 0x40], false));
    for (params, reason) in
        [(for_servers, "lacks clientAuth"), (netscape_server, "lacks SSL client")]
    {
        let chain = issue(vec![root(), params]);
        assert_eq!(validate(&chain, Role::Server), Ok(()));
        assert!(validate(&chain, Role::Client).expect_err(reason).ends_with(reason));
    }
}

#[test]
fn malformed_leaves_are_refused() {
    let unknown = leaf(|it| add_extension(it, &[1, 2, 3], &[5, 0], true));
    check(vec![root(), unknown], Some("unsupported critical extension 1.2.3"));
    let twice = leaf(|it| (0..2).for_each(|_| add_extension(it, &[1, 2, 3], &[5, 0], false)));
    check(vec![root(), twice], Some("duplicate extension"));
    let unnamed = leaf(|it| it.distinguished_name = DistinguishedName::new());
    check(vec![root(), unnamed], Some("empty subject"));
    let unnamed_ca = ca("", |it| {
        it.distinguished_name = DistinguishedName::new();
        add_extension(it, &[2, 5, 29, 17], &[0x30, 3, 0x82, 1, b'a'], true);
    });
    check(vec![root(), unnamed_ca, leaf(|_| {})], Some("its issuer is empty"));
    let other_key = leaf(|it| add_extension(it, &[2, 5, 29, 35], &[0x30, 3, 0x80, 1, 7], false));
    check(vec![root(), other_key], Some("authority key identifier"));
}

#[test]
fn every_issuer_must_be_a_valid_authority() {
    let plain = || leaf(|_| {});
    let no_signing = |it: &mut CertificateParams| it.key_usages = vec![KeyUsagePurpose::CrlSign];
    check(vec![ca("root", no_signing), plain()], Some("lacks keyCertSign"));
    check(vec![root(), ca("a", no_signing), plain()], Some("lacks keyCertSign"));
    check(vec![root(), ca("a", |it| it.is_ca = IsCa::NoCa), plain()], Some("lacks CA:TRUE"));
    let expired = ca("a", |it| it.not_after = rcgen::date_time_ymd(2000, 1, 1));
    check(vec![root(), expired, plain()], Some("\"CN=a\": the issuer certificate has expired"));
    let last = || ca("a", |it| it.is_ca = IsCa::Ca(BasicConstraints::Constrained(0)));
    check(vec![root(), last(), plain()], None);
    check(vec![root(), last(), ca("b", |_| {}), plain()], Some("path length"));
}

#[test]
fn an_expired_root_still_validates_the_certificates_that_it_signed() {
    let expired = ca("root", |it| it.not_after = rcgen::date_time_ymd(2000, 1, 1));
    check(vec![expired, leaf(|_| {})], None);
}

#[test]
fn a_chain_may_be_in_any_order_but_must_be_signed() {
    let make = || issue(vec![root(), ca("a", |_| {}), ca("b", |_| {}), leaf(|_| {})]);
    let mut chain = make();
    chain.swap(1, 2);
    assert_eq!(validate(&chain, Role::Client), Ok(()));
    chain[0] = make().remove(0);
    assert!(validate(&chain, Role::Client).expect_err("another key").starts_with("bad signature"));
}

#[test]
fn name_constraints_are_enforced() {
    let constrained = |permitted_subtrees, excluded_subtrees| {
        let constraints = NameConstraints { permitted_subtrees, excluded_subtrees };
        ca("a", |it| it.name_constraints = Some(constraints))
    };
    let named = |host: &str| {
        let names = CertificateParams::new([host.to_owned()]).expect("a name").subject_alt_names;
        leaf(|it| it.subject_alt_names = names)
    };
    let dns = |base: &str| vec![GeneralSubtree::DnsName(base.into())];
    let network = || vec![GeneralSubtree::IpAddress(CidrSubnet::from_v4_prefix([10, 0, 0, 0], 8))];
    let directory = |common| vec![GeneralSubtree::DirectoryName(name(common))];
    let with_host_bits =
        vec![GeneralSubtree::IpAddress(CidrSubnet::V4([10, 0, 0, 1], [255, 0, 0, 0]))];
    let with_common_name = |value| leaf(|it| it.distinguished_name.push(DnType::CommonName, value));
    let teletex = |text: &str| DnValue::TeletexString(text.try_into().expect("ASCII"));
    let bmp = |text: &str| DnValue::BmpString(text.try_into().expect("ASCII"));
    for (permitted, excluded, params, is_allowed) in [
        (dns("org"), vec![], named("a.ORG"), true),
        (dns("org"), vec![], named("aorg"), false),
        (dns("org"), vec![], named("a.org."), false),
        (dns("org."), vec![], named("a.org"), false),
        (dns(""), vec![], named("a.org"), false),
        (vec![], dns("a.org"), named("a.org."), false),
        (vec![], dns(""), named("a.org"), false),
        (dns("example"), vec![], leaf(|_| {}), true),
        (dns("org"), vec![], leaf(|_| {}), false),
        (vec![], dns("a.org"), named("*.org"), false),
        (vec![], dns("a.org"), named("b.org"), true),
        (dns("org"), vec![], with_common_name(teletex("a.example")), false),
        (dns("org"), vec![], with_common_name(bmp("a.example")), false),
        (dns("org"), vec![], with_common_name(bmp("a.org")), true),
        (with_host_bits, vec![], named("10.1.2.3"), false),
        (directory("a"), vec![], with_common_name(teletex("a")), false),
        (network(), vec![], named("10.1.2.3"), true),
        (network(), vec![], named("11.1.2.3"), false),
        (directory("ZK1.example"), vec![], leaf(|_| {}), true),
        (directory("other"), vec![], leaf(|_| {}), false),
    ] {
        let refusal = (!is_allowed).then_some("violates the name constraints of \"CN=a\"");
        check(vec![root(), constrained(permitted, excluded), params], refusal);
    }
    check(vec![constrained(dns("org"), vec![]), named("a.example")], Some("DNS:a.example"));
    check(vec![constrained(dns(""), vec![]), named("a.example")], None);
}

/// The expectations are those of `NameConstraintsExtension` in Java 17, except where noted.
#[test]
fn a_common_name_is_constrained_only_if_it_names_a_host() {
    let dns = GeneralSubtree::DnsName("org".into());
    let network = GeneralSubtree::IpAddress(CidrSubnet::from_v4_prefix([10, 0, 0, 0], 8));
    let constraints =
        NameConstraints { permitted_subtrees: vec![dns, network], excluded_subtrees: vec![] };
    for (common, refusal) in [
        ("Bob Smith", None),
        ("2023001", None),
        ("007", None),
        ("4294967295", None),
        ("4294967296", Some("DNS:4294967296")),
        ("0000000000000001", Some("DNS:0000000000000001")),
        ("10.1", None),
        ("010.1.2.3", None),
        ("11.2.3", Some("IP:11.2.0.3")),
        ("10.16777216", Some("DNS:10.16777216")),
        ("10.1.2.256", Some("DNS:10.1.2.256")),
        ("10.1.2.3.0", Some("DNS:10.1.2.3.0")),
        ("fe80::1%eth0", Some("IP:fe80::1")),
        ("1a", Some("DNS:1a")),
        ("-a", None),
        ("a..b", None),
        (".a", None),
        // Java accepts these two, although they identify hosts outside the constraint.
        ("*.example", Some("DNS:*.example")),
        ("a.example.", Some("DNS:a.example.")),
    ] {
        let issuer = ca("a", |it| it.name_constraints = Some(constraints.clone()));
        check(vec![root(), issuer, leaf(|it| it.distinguished_name = name(common))], refusal);
    }
}

#[test]
fn a_required_policy_is_enforced() {
    let requiring = || {
        ca("a", |it| {
            add_extension(it, POLICIES, ONE_POLICY, false);
            add_extension(it, &[2, 5, 29, 36], &[0x30, 3, 0x80, 1, 0], false);
        })
    };
    check(
        vec![root(), requiring(), leaf(|it| add_extension(it, POLICIES, ONE_POLICY, false))],
        None,
    );
    check(vec![root(), requiring(), leaf(|_| {})], Some("requires a policy"));
}

#[test]
fn the_constraints_of_a_forged_authority_are_not_evaluated() {
    let permitted_subtrees = vec![GeneralSubtree::DnsName("org".into())];
    let constraints = NameConstraints { permitted_subtrees, excluded_subtrees: vec![] };
    let forged = ca("forged", |it| it.name_constraints = Some(constraints));
    let user = ca("user", |it| it.is_ca = IsCa::ExplicitNoCa);
    check(vec![root(), user, forged, leaf(|_| {})], Some("lacks CA:TRUE"));
}
