//! Arranges the functions of a WebAssembly module so that it compresses better.
//!
//! wasm-bindgen sorts them by size, which scatters the instances of a generic function. Here equal
//! ones become one, and the others are sorted by their code. No instruction changes but for the
//! numbers of functions. Source: WebAssembly Core Specification 2.0, chapter 5.

use std::collections::BTreeMap;

use crate::shell::Result;

const HEADER: &[u8] = b"\0asm\x01\0\0\0";

// The sections that count or name functions.
const CUSTOM: u8 = 0;
const IMPORTS: u8 = 2;
const SIGNATURES: u8 = 3;
const GLOBALS: u8 = 6;
const EXPORTS: u8 = 7;
const START: u8 = 8;
const ELEMENTS: u8 = 9;
const CODE: u8 = 10;

/// The same module in another order; an error if it has anything that is not known here.
pub fn arranged(module: &[u8]) -> Result<Vec<u8>> {
    let mut module = Reader::new(module.strip_prefix(HEADER).ok_or("no module of version 1")?);
    let (mut imported, mut signatures, mut bodies) = (0, Vec::new(), Vec::new());
    let mut sections = Vec::new();
    while !module.rest.is_empty() {
        let id = module.byte()?;
        let mut section = Reader::new(module.sized()?);
        match id {
            CUSTOM if section.sized()? == b"name" => return Err("functions have names".into()),
            IMPORTS => imported = section.list(Reader::import)?.len(),
            SIGNATURES => signatures = section.list(Reader::number)?,
            GLOBALS => _ = section.list(Reader::global)?,
            EXPORTS => _ = section.list(Reader::export)?,
            START => section.function()?,
            ELEMENTS => _ = section.list(Reader::element)?,
            CODE => bodies = section.list(Reader::body)?,
            _ => {}
        }
        sections.push((id, section.finish()));
    }

    let (kept, numbers) = order(imported, &signatures, &bodies);
    let list = |item: &dyn Fn(usize) -> Vec<u8>| {
        leb(kept.len()).into_iter().chain(kept.iter().flat_map(|at| item(*at))).collect()
    };
    let mut out = HEADER.to_vec();
    for (id, section) in sections {
        out.push(id);
        out.extend(sized(match id {
            SIGNATURES => list(&|at| leb(signatures[at])),
            CODE => list(&|at| sized(bodies[at].with(&numbers))),
            _ => section.with(&numbers),
        }));
    }
    Ok(out)
}

/// Which bodies stay, in their new order; and the new number of each function.
///
/// At first all count as equal. Each round tells those apart that differ in their code or in whom
/// they call, until a round finds no new difference.
fn order(imported: usize, signatures: &[usize], bodies: &[Piece]) -> (Vec<usize>, Vec<usize>) {
    let mut numbers: Vec<usize> = (0..imported + bodies.len()).map(|n| n.min(imported)).collect();
    let mut count = 0;
    loop {
        let mut equal = BTreeMap::<_, Vec<usize>>::new();
        for (at, body) in bodies.iter().enumerate() {
            let called: Vec<_> = body.functions.iter().map(|(at, n)| (*at, numbers[*n])).collect();
            equal.entry((&body.bytes, signatures[at], called)).or_default().push(at);
        }
        for (place, all) in equal.values().enumerate() {
            all.iter().for_each(|at| numbers[imported + at] = imported + place);
        }
        if equal.len() == count {
            return (equal.values().map(|all| all[0]).collect(), numbers);
        }
        count = equal.len();
    }
}

/// A part of a module, with the numbers of functions taken out.
#[derive(Default)]
struct Piece {
    bytes: Vec<u8>,
    /// Before which byte each of them stood, and the number.
    functions: Vec<(usize, usize)>,
}

impl Piece {
    fn with(&self, numbers: &[usize]) -> Vec<u8> {
        let (mut out, mut from) = (Vec::new(), 0);
        for (at, function) in &self.functions {
            out.extend(&self.bytes[from..*at]);
            out.extend(leb(numbers[*function]));
            from = *at;
        }
        out.extend(&self.bytes[from..]);
        out
    }
}

fn leb(number: usize) -> Vec<u8> {
    match number {
        0..0x80 => vec![number as u8],
        _ => [vec![number as u8 | 0x80], leb(number >> 7)].concat(),
    }
}

fn sized(bytes: Vec<u8>) -> Vec<u8> {
    [leb(bytes.len()), bytes].concat()
}

/// Makes a [`Piece`] of what it reads.
struct Reader<'a> {
    rest: &'a [u8],
    read: Piece,
}

impl<'a> Reader<'a> {
    fn new(rest: &'a [u8]) -> Self {
        Reader { rest, read: Piece::default() }
    }

    fn finish(mut self) -> Piece {
        self.read.bytes.extend(self.rest);
        self.read
    }

    fn take(&mut self, len: usize) -> Result<&'a [u8]> {
        let taken = self.rest.split_off(..len).ok_or("it ends too early")?;
        self.read.bytes.extend(taken);
        Ok(taken)
    }

    fn byte(&mut self) -> Result<u8> {
        Ok(self.take(1)?[0])
    }

    /// In LEB128. A signed one has the same length.
    fn number(&mut self) -> Result<usize> {
        let len = 1 + self.rest.iter().take_while(|byte| **byte >= 0x80).count();
        Ok(self.take(len)?.iter().rfold(0, |high, byte| high << 7 | usize::from(byte & 0x7f)))
    }

    fn skip(&mut self, numbers: usize) -> Result {
        (0..numbers).try_for_each(|_| self.number().map(drop))
    }

    fn sized(&mut self) -> Result<&'a [u8]> {
        let len = self.number()?;
        self.take(len)
    }

    fn list<T>(&mut self, item: fn(&mut Self) -> Result<T>) -> Result<Vec<T>> {
        (0..self.number()?).map(|_| item(self)).collect()
    }

    fn function(&mut self) -> Result {
        let at = self.read.bytes.len();
        let number = self.number()?;
        self.read.bytes.truncate(at);
        self.read.functions.push((at, number));
        Ok(())
    }

    /// Of a value or a block.
    fn kind(&mut self) -> Result {
        match self.rest.first() {
            Some(0x63 | 0x64) => Err("a typed reference".into()),
            _ => self.skip(1),
        }
    }

    fn import(&mut self) -> Result {
        let (_module, _name) = (self.sized()?, self.sized()?);
        match self.byte()? {
            0 => self.skip(1),
            kind => Err(format!("an import of kind {kind}")),
        }
    }

    fn global(&mut self) -> Result {
        self.kind()?;
        let _mutable = self.byte()?;
        self.expression()
    }

    fn export(&mut self) -> Result {
        let _name = self.sized()?;
        if self.byte()? == 0 { self.function() } else { self.skip(1) }
    }

    fn element(&mut self) -> Result {
        match self.number()? {
            0 => self.expression()?,
            form => return Err(format!("an element segment of form {form}")),
        }
        self.list(Self::function).map(drop)
    }

    fn body(&mut self) -> Result<Piece> {
        let mut body = Reader::new(self.sized()?);
        let _locals = body.list(|locals| locals.skip(1).and_then(|()| locals.kind()))?;
        body.expression()?;
        Ok(body.finish())
    }

    /// Instructions up to their `end`.
    fn expression(&mut self) -> Result {
        let mut depth = 1;
        while depth > 0 {
            match self.byte()? {
                // block, loop, if; end
                0x02..=0x04 => {
                    self.kind()?;
                    depth += 1;
                }
                0x0b => depth -= 1,
                // call, ref.func
                0x10 | 0xd2 => self.function()?,
                // br_table
                0x0e => self.list(Self::number).and_then(|_| self.skip(1))?,
                // f32.const, f64.const
                0x43 => _ = self.take(4)?,
                0x44 => _ = self.take(8)?,
                // All others, by how many numbers follow them.
                0x00 | 0x01 | 0x05 | 0x0f | 0x1a | 0x1b | 0x45..=0xc4 | 0xd1 => {}
                0x0c | 0x0d | 0x20..=0x26 | 0x3f..=0x42 | 0xd0 => self.skip(1)?,
                0x11 | 0x28..=0x3e => self.skip(2)?,
                0xfc => match self.number()? {
                    0..=7 => {}
                    9 | 11 | 13 | 15..=17 => self.skip(1)?,
                    8 | 10 | 12 | 14 => self.skip(2)?,
                    code => return Err(format!("the instruction 0xfc {code}")),
                },
                code => return Err(format!("the instruction {code:#x}")),
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOP: &[u8] = &[0x01];
    /// A constant that looks like a call, and is dropped.
    const SIXTEEN: &[u8] = &[0x41, 0x10, 0x1a];

    /// With one import, so that the first body is function 1. `main` is exported and in the table.
    fn module(bodies: &[&[u8]], main: u8) -> Vec<u8> {
        let code = bodies.iter().flat_map(|body| sized([&[0], *body, &[0x0b]].concat()));
        let sections = [
            (IMPORTS, vec![1, 1, b'm', 1, b'f', 0, 0]),
            (SIGNATURES, sized(vec![0; bodies.len()])),
            (EXPORTS, vec![1, 1, b'f', 0, main]),
            (ELEMENTS, vec![1, 0, 0x41, 1, 0x0b, 1, main]),
            (CODE, leb(bodies.len()).into_iter().chain(code).collect()),
        ];
        let sections = sections.map(|(id, bytes)| [vec![id], sized(bytes)].concat());
        [HEADER, &sections.concat()].concat()
    }

    #[test]
    fn functions_are_sorted_and_still_call_the_same_ones() {
        let before = module(&[SIXTEEN, &[0x10, 1], &[0x10, 4], NOP, &[0x10, 0]], 2);
        let after = module(&[NOP, &[0x10, 0], &[0x10, 1], &[0x10, 5], SIXTEEN], 4);
        assert_eq!(arranged(&before), Ok(after));
    }

    #[test]
    fn equal_functions_become_one_and_so_do_their_callers() {
        let before = module(&[NOP, NOP, &[0x10, 1], &[0x10, 2]], 4);
        assert_eq!(arranged(&before), Ok(module(&[NOP, &[0x10, 1]], 2)));
    }

    #[test]
    fn what_is_not_known_is_not_guessed() {
        assert_eq!(arranged(&module(&[&[0xfd, 0]], 1)), Err("the instruction 0xfd".into()));
        assert_eq!(arranged(&module(&[NOP], 1)[..12]), Err("it ends too early".into()));
    }
}
