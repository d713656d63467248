#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/service_day.h"
#include "sales/inventory/quota_plan.h"

namespace chepiao {

// Quotas as operators write them (docs/reference/quota-format.md): for which departures, in the
// words of the timetable. Unchanging once read.
class quota_book {
 public:
  struct line {  // a protection; stations and class by code
    std::string place_class;
    std::optional<std::pair<std::string, std::string>> part;
    std::vector<std::string> boards_at;
    protection rule;  // the rest of it
  };
  struct plan {
    std::string name;
    std::uint32_t version = 0;
    std::string kind;    // patterns as in formations.toml; empty: any
    std::string number;  // fits when any number of the run does
    std::optional<service_day> from;
    std::optional<service_day> until;  // inclusive
    std::vector<line> lines;
    bool uses_bid_prices = false;
  };

  // `name` is what errors call the text. Throws unusable_feed "bad_quotas" that says line and
  // reason.
  static quota_book parse(std::string_view toml, std::string const& name);
  // The file, or no quotas when there is none. Throws unusable_feed.
  static quota_book load(std::optional<std::filesystem::path> const&);

  // Nothing when the book knows no channel of that name: such a sale is entitled to nothing that is
  // kept for channels. That one is what channel_or_other() then says.
  std::optional<channel_id> channel(std::string_view name) const;
  channel_id channel_or_other(std::string_view name) const;

  // The first plan that fits the departure, in numbers of its stops and classes. What it says of
  // stations and classes that the run does not have is left out. Nothing when no plan fits.
  std::optional<quota_plan> plan_for(timetable const&, service const&, service_day) const;

  // Whether that plan selects bid prices; without a day, whether any plan for the service does.
  bool uses_bid_prices(service const&, std::optional<service_day> = {}) const;

  std::vector<std::string> const& channels() const { return channels_; }
  std::vector<plan> const& plans() const { return plans_; }

 private:
  friend class quota_reader;

  std::vector<std::string> channels_;
  std::vector<plan> plans_;
};

}  // namespace chepiao
