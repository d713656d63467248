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

job_party::job_party(wanted_journey const& job, assistant_records const& records) {
  auto failed = boost::json::error_code{};
  auto const stored = boost::json::parse(records.job(job.name).party, failed);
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
              .place = stringified_at(*known, "place")};
    }
  }
}

std::string job_party::encode() const {
  auto out = boost::json::object{};
  for (auto i = std::size_t{0}; i < seats_.size(); ++i) {
    auto const& each = seats_[i];
    out[keys_[i]] = boost::json::object{{"status", std::to_string(std::to_underlying(each.has))},
                                        {"order", each.order},
                                        {"train", each.train},
                                        {"leaves", each.leaves},
                                        {"place", each.place}};
  }
  return boost::json::serialize(out);
}

std::vector<std::size_t> job_party::left() const {
  auto out = std::vector<std::size_t>{};
  for (auto i = std::size_t{0}; i < seats_.size(); ++i) {
    if (seats_[i].has == status::waiting) {
      out.push_back(i);
    }
  }
  return out;
}

bool job_party::has(status wanted) const {
  return std::ranges::find(seats_, wanted, &seat::has) != seats_.end();
}

bool job_party::is_served() const {
  return !seats_.empty() && !has(status::waiting) &&
         !(has(status::pending) && has(status::ordered));
}

std::string job_party::orders(bool only_own) const {
  auto out = std::vector<std::string>{};
  for (auto const& each : seats_) {
    auto const counts = only_own ? each.has == status::ordered : each.has != status::waiting;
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
  auto numbers = party.left();
  for (auto& each : numbers) {
    ++each;
  }
  return coded_message(
      "passengers_left", fmt::format("继续为第 {} 位乘车人抢票", fmt::join(numbers, "、")),
      fmt::format("{} {} still {} no ticket", numbers.size() == 1 ? "passenger" : "passengers",
                  fmt::join(numbers, ", "), numbers.size() == 1 ? "has" : "have"));
}

}  // namespace chepiao::upstream
