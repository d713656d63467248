#pragma once

#include <string>
#include <string_view>

#include "catalog/fare/toml_entry.h"
#include "sales/quota/quota_book.h"

namespace chepiao {

// Reads the format of docs/reference/quota-format.md. Every method throws unusable_feed
// "bad_quotas". Private to this room.
class quota_reader {
 public:
  explicit quota_reader(std::string name) : file_{.name = std::move(name), .code = "bad_quotas"} {}

  quota_book read(std::string_view toml);

 private:
  void read_channels(toml_entry const&);
  quota_book::plan read_plan(toml_entry const&) const;
  quota_book::line read_line(toml_entry const&) const;
  std::uint64_t channels_of(toml_entry const&) const;

  toml_entry::file file_;
  quota_book made_;
};

}  // namespace chepiao
