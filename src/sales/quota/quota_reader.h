#pragma once

#include <string>
#include <string_view>

#include "catalog/feed/catalog_toml.h"
#include "sales/quota/quota_book.h"

namespace chepiao {

// Reads the format of docs/reference/quota-format.md. Every method throws unusable_feed
// "bad_quotas". Private to this room.
class quota_reader {
 public:
  explicit quota_reader(std::string name) : file_{catalog_toml(std::move(name), "bad_quotas")} {}

  quota_book read(std::string_view toml);

 private:
  void read_channels(toml_reader const&);
  quota_book::plan read_plan(toml_reader const&) const;
  quota_book::line read_line(toml_reader const&) const;
  std::uint64_t channels_of(toml_reader const&) const;

  toml_file file_;
  quota_book made_;
};

}  // namespace chepiao
