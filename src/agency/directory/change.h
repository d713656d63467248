#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao::offices {

// What a write has changed, for the logbook. Secrets, contacts and remarks are named, never shown:
// before and after are kHidden then.
struct change {
  struct field {
    std::string name;
    std::string before;  // empty: there was none
    std::string after;
    friend bool operator==(field const&, field const&) = default;
  };
  std::string subject;        // "office BJP001", "terminal 17"
  std::vector<field> fields;  // none: it was like that before

  // "office BJP001: name 北京一 -> 北京二, contact ***"
  std::string text() const;
};
inline constexpr auto kHidden = std::string_view{"***"};

// A record in words. Those of one kind have the same fields in the same order.
struct described_field {
  std::string_view name;
  std::string value;
  bool is_private = false;
};
using description = std::vector<described_field>;

// An empty description stands for a record that was not there, or is no longer.
change difference(std::string subject, description const& before, description const& after);

std::string words_of(bool);
std::string words_of(instant);
std::string words_of(account_id);                       // 16 hex digits; empty for nobody
std::string words_of(std::vector<std::string> const&);  // with blanks between them

}  // namespace chepiao::offices
