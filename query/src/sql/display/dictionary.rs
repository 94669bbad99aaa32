//! CREATE DICTIONARY, written back.

use super::*;

impl Writer {
    pub(super) fn create_dictionary(&mut self, d: &CreateDictionary) {
        self.push(if d.replace {
            "REPLACE DICTIONARY "
        } else if d.or_replace {
            "CREATE OR REPLACE DICTIONARY "
        } else {
            "CREATE DICTIONARY "
        });
        if d.if_not_exists {
            self.push("IF NOT EXISTS ");
        }
        self.table_name(&d.name);
        self.uuid(&d.uuid);
        self.on_cluster(&d.on_cluster);
        self.line();
        self.push("(");
        for (i, a) in d.attributes.iter().enumerate() {
            if i > 0 {
                self.push(if self.multiline { "," } else { ", " });
            }
            if self.multiline {
                self.push("\n    ");
            }
            quote_ident(&mut self.out, &a.name.value);
            self.push(" ");
            self.push(&a.data_type.text);
            for (word, e) in [(" DEFAULT ", &a.default), (" EXPRESSION ", &a.expression)] {
                if let Some(e) = e {
                    self.push(word);
                    self.bare(e);
                }
            }
            for flag in &a.flags {
                self.push(" ");
                self.push(flag);
            }
        }
        self.push(if self.multiline { "\n)" } else { ")" });
        if !d.primary_key.is_empty() {
            self.line();
            self.push("PRIMARY KEY ");
            self.list(&d.primary_key, |w, k| w.ident(k));
        }
        self.dictionary_part("SOURCE", &d.source);
        if let Some((least, most)) = d.lifetime {
            self.line();
            self.push(&format!("LIFETIME(MIN {least} MAX {most})"));
        }
        self.dictionary_part("LAYOUT", &d.layout);
        if let Some((least, most)) = &d.range {
            self.line();
            self.push("RANGE(MIN ");
            self.ident(least);
            self.push(" MAX ");
            self.ident(most);
            self.push(")");
        }
        if !d.settings.is_empty() {
            self.line();
            self.push("SETTINGS(");
            self.settings_list(&d.settings);
            self.push(")");
        }
        self.comment(&d.comment);
    }

    fn dictionary_part(&mut self, clause: &str, part: &Option<DictionaryPart>) {
        let Some(part) = part else { return };
        self.line();
        self.push(&format!("{clause}({}", part.name));
        if !part.is_called {
            return self.push(")");
        }
        self.push("(");
        for (i, (name, value)) in part.args.iter().enumerate() {
            self.push(if i > 0 { " " } else { "" });
            self.push(name);
            self.push(" ");
            self.expr(value, false);
        }
        self.push("))");
    }
}
