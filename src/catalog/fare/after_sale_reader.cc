#include "catalog/fare/after_sale_reader.h"

#include <limits>

#include "catalog/fare/toml_values.h"

namespace chepiao {
namespace {

constexpr auto kFeePercentMax = 100;
constexpr auto kFeeMax = std::int64_t{1'000'000'000};
constexpr auto kTiersMax = std::size_t{100};

std::int32_t percent(toml_reader const& e, std::string_view key) {
  return static_cast<std::int32_t>(e.number(key, 0, kFeePercentMax, 0));
}

std::int32_t required_percent(toml_reader const& e) {
  return static_cast<std::int32_t>(e.required_number("percent", 0, kFeePercentMax));
}

minor_units amount(toml_reader const& e, std::string_view key) {
  return minor_units{e.number(key, 0, kFeeMax, 0)};
}

lead_time required_lead(toml_reader const& e, std::string_view key) {
  auto const made = read_lead(e, key);
  if (!made) {
    e.fail(std::string{key} + " is missing");
  }
  return *made;
}

// A moment has no calendar days.
seconds time_before(toml_reader const& e, std::string_view key) {
  auto const made = read_lead(e, key).value_or(lead_time{});
  if (made.days != 0) {
    e.fail(std::string{key} + " is in hours or minutes");
  }
  return made.time;
}

last_moment read_moment(toml_reader const& e) {
  auto made = last_moment{.before = time_before(e, "last_moment"), .exceptions = {}};
  for (auto const& from : e.subtables("last_moment_from")) {
    from.allow_keys({"stations", "last_moment"});
    made.exceptions.push_back({.boarding = {.codes = from.texts("stations"), .ids = {}},
                               .before = time_before(from, "last_moment")});
  }
  return made;
}

rule_selector read_selector(toml_reader const& e) {
  auto made = rule_selector{.kinds = e.texts("kinds"),
                            .numbers = e.texts("numbers"),
                            .stations = {.codes = e.texts("stations"), .ids = {}},
                            .pairs = {},
                            .channel = e.text("channel"),
                            .products = e.texts("products")};
  for (auto const& pair : e.subtables("pairs")) {
    pair.allow_keys({"ends"});
    made.pairs.push_back({.ends = {.codes = pair.texts("ends"), .ids = {}}});
    if (made.pairs.back().ends.codes.size() != 2) {
      pair.fail("ends names two stations");
    }
  }
  return made;
}

bool shorter(lead_time const& a, lead_time const& b) {
  return a.days * std::chrono::days{1} + a.time < b.days * std::chrono::days{1} + b.time;
}

std::vector<refund_tier> read_refund_tiers(toml_reader const& e) {
  auto made = std::vector<refund_tier>{};
  for (auto const& tier : e.subtables("tiers")) {
    tier.allow_keys({"at_least", "percent"});
    made.push_back(
        {.at_least = required_lead(tier, "at_least"), .percent = required_percent(tier)});
    if (made.size() > kTiersMax) {
      tier.fail("more than 100 tiers");
    }
    if (made.size() > 1 && !shorter(made.back().at_least, made[made.size() - 2].at_least)) {
      tier.fail("at_least gets shorter from tier to tier");
    }
  }
  return made;
}

refund_rules read_refund(toml_reader const& e) {
  e.allow_keys({"days_are", "tiers", "rounding", "minimum", "last_moment", "last_moment_from",
                "eight_day_stain_percent", "festival_stain_percent", "changed_tickets"});
  using changed = refund_rules::after_change;
  return {.days_are = e.one_of<day_count>(
              "days_are", {{"hours", day_count::hours}, {"calendar", day_count::calendar}}),
          .tiers = read_refund_tiers(e),
          .round = read_rounding(e, "rounding", {}),
          .minimum = amount(e, "minimum"),
          .until = read_moment(e),
          .eight_day_stain_percent = percent(e, "eight_day_stain_percent"),
          .festival_stain_percent = percent(e, "festival_stain_percent"),
          .changed_tickets = e.one_of<changed>(
              "changed_tickets", {{"allowed", changed::allowed}, {"refused", changed::refused}})};
}

std::vector<change_tier> read_change_tiers(toml_reader const& e) {
  auto made = std::vector<change_tier>{};
  for (auto const& tier : e.subtables("tiers")) {
    tier.allow_keys({"when", "at_least", "to_day", "base", "percent"});
    made.push_back({.when = tier.one_of<change_phase>(
                        "when", {{"before_departure", change_phase::before_departure},
                                 {"after_departure", change_phase::after_departure}}),
                    .at_least = read_lead(tier, "at_least").value_or(lead_time{}),
                    .to_day = tier.one_of<new_day>("to_day", {{"any", new_day::any},
                                                              {"not_later", new_day::not_later},
                                                              {"later", new_day::later}}),
                    .base = tier.one_of<fee_base>("base", {{"lower", fee_base::lower},
                                                           {"old", fee_base::old_price},
                                                           {"difference", fee_base::difference}}),
                    .percent = required_percent(tier)});
    if (made.size() > kTiersMax) {
      tier.fail("more than 100 tiers");
    }
  }
  return made;
}

ticket_change_rules read_change(toml_reader const& e) {
  e.allow_keys({"times", "tiers", "rounding", "last_moment", "last_moment_from", "after_departure",
                "cheaper", "difference_percent_departed", "difference_minimum", "boarding_station",
                "destination", "destination_at_least", "stain_at_least", "festival"});
  using times = ticket_change_rules::count;
  using departed = ticket_change_rules::after_departure;
  using cheaper = ticket_change_rules::difference;
  using boarding = ticket_change_rules::stations;
  using destination = ticket_change_rules::destinations;
  return {.times = e.one_of<times>(
              "times", {{"once", times::once}, {"never", times::never}, {"any", times::any}}),
          .tiers = read_change_tiers(e),
          .round = read_rounding(e, "rounding", {}),
          .until = read_moment(e),
          .departed = e.one_of<departed>(
              "after_departure",
              {{"refused", departed::refused}, {"until_day_ends", departed::until_day_ends}}),
          .cheaper = e.one_of<cheaper>("cheaper", {{"whole", cheaper::whole},
                                                   {"by_refund_tiers", cheaper::by_refund_tiers}}),
          .difference_percent_departed = percent(e, "difference_percent_departed"),
          .difference_minimum = amount(e, "difference_minimum"),
          .boarding = e.one_of<boarding>("boarding_station",
                                         {{"kept", boarding::kept}, {"free", boarding::free}}),
          .destination = e.one_of<destination>(
              "destination", {{"kept", destination::kept}, {"free", destination::until_lead_time}}),
          .destination_at_least = read_lead(e, "destination_at_least").value_or(lead_time{}),
          .stain_at_least = read_lead(e, "stain_at_least"),
          .festival = e.text("festival")};
}

}  // namespace

after_sale_rules read_after_sale_rules(toml_reader const& e) {
  e.allow_keys({"id", "name", "valid_from", "valid_until", "kinds", "numbers", "stations", "pairs",
                "channel", "products", "refund", "change"});
  constexpr auto kIdMax = std::numeric_limits<std::uint16_t>::max();
  auto const from = read_day(e, "valid_from");
  if (!from) {
    e.fail("valid_from is missing");
  }
  auto made = after_sale_rules{
      .id = rule_set_id{static_cast<std::uint16_t>(e.required_number("id", 1, kIdMax))},
      .name = e.required_text("name"),
      .sold = {.from = *from, .until = read_day(e, "valid_until").value_or(kNoLastDay)},
      .selector = read_selector(e),
      .refund = {},
      .change = {},
      .festival_periods = {}};
  if (made.sold.until < made.sold.from) {
    e.fail("valid_until lies before valid_from");
  }
  if (auto const refund = e.subtable("refund")) {
    made.refund = read_refund(*refund);
  }
  made.change.times = ticket_change_rules::count::never;
  if (auto const change = e.subtable("change")) {
    made.change = read_change(*change);
  }
  return made;
}

}  // namespace chepiao
