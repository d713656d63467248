#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

// A tokenizer for SQL as SQLite and PostgreSQL write it. It drops comments and checks nothing.

namespace chepiao::sql {

enum class token_kind : std::uint8_t {
  word,       // a keyword, a name or a number
  quoted,     // '...', "..." or $tag$...$tag$
  blob,       // x'...'
  parameter,  // ?, ?N or $N
  symbol,     // one character
};

struct token {
  token_kind kind = token_kind::symbol;
  std::string_view text;  // points into the input
  bool follows_space = false;
};

// The tokens of each statement, without semicolons. Empty statements are left out.
std::vector<std::vector<token>> split_statements(std::string_view sql);

}  // namespace chepiao::sql
