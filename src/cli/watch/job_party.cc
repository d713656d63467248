#include "cli/watch/job_party.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "cli/watch/order_words.h"
#include "cli/watch/trouble.h"
#include "platform/text/json_members.h"
#include "platform/text/scan.h"

namespace chepiao::upstream {
namespace {

// "1, 3" for the first and the third.
std::string numbers_text(std::vector<std::size_t> positions, std::string_view separator) {
  for (auto& each : positions) {
    ++each;
  }
  return fmt::format("{}", fmt::join(positions, separator));
}

template <typename Predicate>
std::vector<std::size_t> positions_where(std::vector<job_party::seat> const& seats,
                                         Predicate holds) {
  auto out = std::vector<std::size_t>{};
  for (auto i = std::size_t{0}; i < seats.size(); ++i) {
    if (holds(seats[i])) {
      out.push_back(i);
    }
  }
  return out;
}

bool is_unserved(job_party::seat const& who) {
  return who.has == job_party::status::waiting || who.has == job_party::status::waitlisted;
}

// Whether an edit has replaced every entry of a stored list.
bool is_replaced(boost::json::array const& stored, std::vector<std::string> const& now) {
  return !stored.empty() && std::ranges::none_of(stored, [&](boost::json::value const& each) {
    return each.is_string() && std::ranges::count(now, std::string_view{each.get_string()}) > 0;
  });
}

}  // namespace

job_party::job_party(wanted_journey const& job, assistant_records const& records) {
  auto failed = boost::json::error_code{};
  auto stored = boost::json::parse(records.job(job.name).party, failed);
  for (auto const day : job.days) {
    days_.push_back(to_text(day));
  }
  for (auto const& way : job.ways) {
    routes_.push_back(way.from + ' ' + way.to);
  }
  if (is_replaced(array_at(stored, "days"), days_) ||
      is_replaced(array_at(stored, "routes"), routes_)) {
    stored = nullptr;  // a ticket that still fits is found again among the accounts' orders
  }
  for (auto who = job.people.begin(); who != job.people.end(); ++who) {
    auto const namesakes =
        std::ranges::count(job.people.begin(), who, who->name, &wanted_person::name);
    keys_.push_back(records.fingerprint(fmt::format("{} {}", namesakes, who->name)));
    auto& next = seats_.emplace_back();
    if (auto const* const known = member_at(stored, keys_.back()); known != nullptr) {
      auto const has = parse_non_negative(stringified_at(*known, "status")).value_or(0);
      next = {.has = static_cast<status>(has),
              .order = stringified_at(*known, "order"),
              .train = stringified_at(*known, "train"),
              .leaves = stringified_at(*known, "leaves"),
              .place = stringified_at(*known, "place"),
              .is_gone = stringified_at(*known, "gone") == "1"};
    }
  }
}

std::string job_party::encode() const {
  auto out = boost::json::object{};
  out["days"] = boost::json::array(days_.begin(), days_.end());
  out["routes"] = boost::json::array(routes_.begin(), routes_.end());
  for (auto i = std::size_t{0}; i < seats_.size(); ++i) {
    auto const& each = seats_[i];
    out[keys_[i]] = boost::json::object{{"status", std::to_string(std::to_underlying(each.has))},
                                        {"order", each.order},
                                        {"train", each.train},
                                        {"leaves", each.leaves},
                                        {"place", each.place},
                                        {"gone", each.is_gone ? "1" : "0"}};
  }
  return boost::json::serialize(out);
}

std::vector<std::size_t> job_party::left() const {
  return positions_where(seats_, [](seat const& each) { return each.has == status::waiting; });
}

std::vector<std::size_t> job_party::unserved() const {
  return positions_where(seats_, is_unserved);
}

std::vector<std::size_t> job_party::gone() const {
  return positions_where(seats_, [](seat const& each) { return each.is_gone; });
}

std::vector<std::size_t> job_party::without_ticket() const {
  return positions_where(seats_,
                         [](seat const& each) { return each.is_gone || is_unserved(each); });
}

bool job_party::has(status wanted) const {
  return std::ranges::find(seats_, wanted, &seat::has) != seats_.end();
}

bool job_party::is_served() const {
  return !seats_.empty() && std::ranges::none_of(seats_, is_unserved) &&
         !(has(status::pending) && has(status::ordered));
}

std::string job_party::orders(bool only_own) const {
  auto out = std::vector<std::string>{};
  for (auto const& each : seats_) {
    auto const counts = only_own ? each.has == status::ordered : !is_unserved(each);
    if (counts && std::ranges::find(out, each.order) == out.end()) {
      out.push_back(each.order);
    }
  }
  return fmt::format("{}", fmt::join(out, kAnd));
}

wanted_journey for_those_left(wanted_journey const& job, job_party const& party) {
  auto out = job;
  out.people.clear();
  for (auto const position : party.left()) {
    out.people.push_back(job.people[position]);
  }
  out.fewest = std::min(out.fewest, out.people.size());
  return out;
}

std::string names_at(wanted_journey const& job, std::vector<std::size_t> const& positions) {
  auto out = std::string{};
  for (auto const position : positions) {
    out += (out.empty() ? "" : "、") + job.people[position].name;
  }
  return out;
}

std::string those_left_message(job_party const& party) {
  auto const all = party.without_ticket();
  auto zh = fmt::format("第 {} 位乘车人还没有票", numbers_text(all, "、"));
  auto en = fmt::format("{} {} still {} no ticket", all.size() == 1 ? "passenger" : "passengers",
                        numbers_text(all, ", "), all.size() == 1 ? "has" : "have");
  if (auto const gone = party.gone(); !gone.empty()) {
    zh += fmt::format("；第 {} 位的订单已失效，本任务不会再次为其下单", numbers_text(gone, "、"));
    en += fmt::format("; this job has ordered for {} once, and does not order again",
                      numbers_text(gone, ", "));
  }
  return coded_message("passengers_left", zh, en);
}

std::string waitlisted_message(job_party const& party) {
  auto const all = positions_where(party.seats(), [](job_party::seat const& each) {
    return each.has == job_party::status::waitlisted;
  });
  return coded_message(
      "passengers_waitlisted",
      fmt::format("第 {} 位乘车人已有该行程的候补订单，候补期间本任务不为其下单",
                  numbers_text(all, "、")),
      fmt::format("{} {} {} on the waitlist for this journey, so this job does not order for them "
                  "meanwhile",
                  all.size() == 1 ? "passenger" : "passengers", numbers_text(all, ", "),
                  all.size() == 1 ? "is" : "are"));
}

}  // namespace chepiao::upstream
