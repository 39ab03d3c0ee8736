//! Recognizes text in a format with sections, such as YAML, TOML or JSON. A `zoo.cfg` has none.

/// Returns true if a line opens a section, whose keys may belong to another program.
pub(super) fn has_sections(lines: &[&str]) -> bool {
    let lines: Vec<&str> = lines.iter().copied().filter(|line| !is_blank(line)).collect();
    let opens_block = |pair: &[&str]| is_block_key(pair[0]) && indent(pair[1]) > indent(pair[0]);
    lines.windows(2).any(opens_block) || lines.iter().any(|line| is_section_head(line.trim()))
}

fn is_blank(line: &str) -> bool {
    line.trim().is_empty() || line.trim_start().starts_with('#')
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

fn is_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c))
}

/// A YAML key whose value follows on the next lines: `zookeeper:` or `zoo.cfg: |-`.
fn is_block_key(line: &str) -> bool {
    let Some((key, value)) = line.trim().split_once(':') else { return false };
    is_name(key) && value.trim().chars().all(|c| "|>+-".contains(c))
}

/// `[zookeeper]`, or a line that opens a pair of braces.
fn is_section_head(line: &str) -> bool {
    let name = line.strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
    name.is_some_and(is_name) || line.ends_with('{')
}
