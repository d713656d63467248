#include "retail/waiting_room/fairness.h"

#include <algorithm>
#include <charconv>
#include <string_view>
#include <unordered_map>
#include <utility>

#include <fmt/format.h>

#include "platform/crypto/hash.h"
#include "platform/text/hex.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

// Between the check of an admission and the moment in which the journal says it was used.
constexpr auto kOnItsWay = milliseconds{30'000};

using words = std::vector<std::string_view>;

words words_of(std::string_view line) {
  auto out = words{};
  while (!line.empty()) {
    auto const end = std::min(line.find(' '), line.size());
    out.push_back(line.substr(0, end));
    line.remove_prefix(std::min(end + 1, line.size()));
  }
  return out;
}

std::optional<std::int64_t> number_in(std::string_view text, int base = 10) {
  auto value = std::uint64_t{0};
  auto const [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, base);
  auto const whole = error == std::errc{} && end == text.data() + text.size() && !text.empty();
  return whole ? std::optional{static_cast<std::int64_t>(value)} : std::nullopt;
}

class fairness_walk {
 public:
  explicit fairness_walk(std::uint64_t person) : asked_for_{person} {}

  void read(std::istream& record) {
    auto page = std::string{};
    auto lines = std::vector<std::string>{};
    auto line = std::string{};
    while (std::getline(record, line)) {
      ++out_.lines;
      if (!line.starts_with("seal ")) {
        page += line + '\n';
        lines.push_back(line);
        continue;
      }
      auto const seal = sha256{}.update(seal_).update(page).finish();
      found_.at(out_.lines, 0);
      if (line != "seal " + to_hex(seal) || record.eof()) {
        return found_.add("page_changed", "the lines before this chain hash do not match it");
      }
      read_page(lines);
      out_.seal = seal;
      seal_ = to_hex(seal);
      page.clear();
      lines.clear();
    }
    found_.at(out_.lines, 0);
    found_.demand(lines.empty(), "unsealed_end", "the last lines have no chain hash");
    found_.demand(out_.sale != 0, "no_sale", "this is not a waiting room record");
  }

  void read(std::vector<admission_use> const& uses) {
    auto used = std::vector<bool>(let_in_at_.size());
    for (auto const& use : uses) {
      found_.at(use.seq, 0);
      auto const at = std::size_t{use.number} - 1;
      if (at >= let_in_at_.size()) {
        found_.add("never_let_in", fmt::format("place {} bought something", use.number));
        continue;
      }
      found_.demand(!used[at], "used_twice", fmt::format("the admission of place {}", use.number));
      found_.demand(use.at >= let_in_at_[at], "used_too_early",
                    fmt::format("the admission of place {}", use.number));
      found_.demand(use.at <= let_in_at_[at] + admission_time_ + kOnItsWay, "used_too_late",
                    fmt::format("the admission of place {}", use.number));
      used[at] = true;
    }
    out_.uses = uses.size();
  }

  fairness_report finish() {
    out_.entered = static_cast<std::uint32_t>(people_.size());
    out_.let_in = static_cast<std::uint32_t>(let_in_at_.size());
    out_.findings_total = found_.total();
    out_.findings = found_.take();
    auto const last = last_number_.find(asked_for_);
    if (last != last_number_.end()) {
      out_.asked_for = person_at(last->second);
    }
    return std::move(out_);
  }

 private:
  fairness_report::person person_at(std::size_t number) const {
    if (!drawn_) {
      return {};
    }
    auto const place = place_of(number);
    return {.place = static_cast<std::uint32_t>(place),
            .let_in_at =
                place <= let_in_at_.size() ? std::optional{let_in_at_[place - 1]} : std::nullopt};
  }

  void read_page(std::vector<std::string> const& lines) {
    auto number = out_.lines - lines.size();
    for (auto const& line : lines) {
      found_.at(number++, 0);
      auto const all = words_of(line);
      if (!read_line(line, all)) {
        found_.add("unknown_line", repaired_utf8(utf8_prefix(line, 80)));
      }
    }
  }

  // False when it cannot be understood.
  bool read_line(std::string_view line, words const& all) {
    auto const what = all.empty() ? std::string_view{} : all[0];
    if (what == "name") {
      out_.name = line.substr(std::min(line.size(), std::size_t{5}));
      return true;
    }
    if (what == "sells") {
      return all.size() == 4;
    }
    if (what == "times") {
      return read_times(all);
    }
    if (what == "rules") {
      return read_rules(all);
    }
    auto const at = all.size() < 2 ? std::nullopt : number_in(all[1]);
    if (!at) {
      return false;
    }
    auto const now = instant{milliseconds{*at}};
    found_.demand(now >= now_, "time_went_back", repaired_utf8(utf8_prefix(line, 80)));
    now_ = std::max(now_, now);
    return read_fact(what, all);
  }

  bool read_fact(std::string_view what, words const& all) {
    if (what == "end") {
      return all.size() == 2;
    }
    if (what == "sale") {
      return read_sale(all);
    }
    if (what == "draw") {
      return all.size() == 3 && draw(all[2]);
    }
    auto const number = all.size() < 3 ? std::nullopt : number_in(all[2]);
    if (!number) {
      return false;
    }
    if (what == "enter") {
      auto const who =
          all.size() == 4 && all[3].size() == 16 ? number_in(all[3], 16) : std::nullopt;
      return who && enter(static_cast<std::size_t>(*number), static_cast<std::uint64_t>(*who));
    }
    if (what == "admit") {
      return let_in(static_cast<std::size_t>(*number));
    }
    return what == "pace" && change_pace(*number);
  }

  bool read_sale(words const& all) {
    auto const sale = all.size() == 7 ? number_in(all[2]) : std::nullopt;
    if (!sale) {
      return false;
    }
    found_.demand(out_.sale == 0, "second_sale", "a record is about one sale");
    out_.sale = static_cast<std::uint64_t>(*sale);
    commitment_ = all[4];
    return true;
  }

  bool read_times(words const& all) {
    auto const doors = all.size() == 4 ? number_in(all[1]) : std::nullopt;
    auto const opens = doors ? number_in(all[2]) : std::nullopt;
    auto const ends = opens ? number_in(all[3]) : std::nullopt;
    if (!ends) {
      return false;
    }
    found_.demand(people_.empty(), "rules_changed", "after people had come");
    doors_at_ = instant{milliseconds{*doors}};
    opens_at_ = instant{milliseconds{*opens}};
    ends_at_ = instant{milliseconds{*ends}};
    return true;
  }

  bool read_rules(words const& all) {
    auto const at_once = all.size() == 6 ? number_in(all[1]) : std::nullopt;
    auto const pace = at_once ? number_in(all[2]) : std::nullopt;
    auto const good_for = pace ? number_in(all[3]) : std::nullopt;
    if (!good_for) {
      return false;
    }
    found_.demand(people_.empty(), "rules_changed", "after people had come");
    at_once_ = *at_once;
    pace_ = *pace;
    admission_time_ = seconds{*good_for};
    return true;
  }

  bool enter(std::size_t number, std::uint64_t who) {
    found_.demand(number == people_.size() + 1, "number_missing",
                  fmt::format("{} comes after {}", number, people_.size()));
    found_.demand(now_ >= doors_at_ && now_ < ends_at_, "doors_shut", fmt::format("{}", number));
    found_.demand(drawn_ || now_ < opens_at_, "late_in_the_draw", fmt::format("{}", number));
    if (auto const before = last_number_.find(who); before != last_number_.end()) {
      auto const is_over = drawn_ && place_of(before->second) <= let_in_at_.size() &&
                           now_ >= let_in_at_[place_of(before->second) - 1] + admission_time_;
      found_.demand(is_over, "entered_twice", fmt::format("{} and {}", before->second, number));
    }
    people_.push_back(who);
    last_number_[who] = people_.size();
    note_waiting();
    return true;
  }

  std::size_t place_of(std::size_t number) const {
    return number <= places_.size() ? places_[number - 1] : number;
  }

  bool draw(std::string_view seed) {
    found_.demand(!drawn_, "drawn_twice", "");
    found_.demand(now_ >= opens_at_, "drawn_too_early", "");
    found_.demand(to_hex(sha256{}.update(seed).finish()) == commitment_, "seed_changed",
                  "the seed is not the one that was promised");
    if (drawn_) {
      return true;
    }
    auto lots = std::vector<std::pair<std::string, std::size_t>>{};
    lots.reserve(people_.size());
    for (auto i = std::size_t{0}; i < people_.size(); ++i) {
      auto const text = fmt::format("{} {} {:016x}", seed, seal_, people_[i]);
      lots.emplace_back(to_hex(sha256{}.update(text).finish()), i);
    }
    std::ranges::sort(lots);
    places_.resize(lots.size());
    auto in_order = std::vector<std::uint64_t>(lots.size());
    for (auto place = std::size_t{0}; place < lots.size(); ++place) {
      places_[lots[place].second] = place + 1;
      in_order[place] = people_[lots[place].second];
    }
    people_ = std::move(in_order);
    out_.drawn = static_cast<std::uint32_t>(people_.size());
    drawn_ = true;
    credit_ = static_cast<double>(at_once_);
    credit_at_ = now_;
    note_waiting();
    return true;
  }

  void earn() {
    auto const minutes = static_cast<double>((now_ - credit_at_).count()) / 60'000;
    credit_ =
        std::min(static_cast<double>(at_once_), credit_ + minutes * static_cast<double>(pace_));
    credit_at_ = now_;
  }

  bool let_in(std::size_t through) {
    constexpr auto kRounding = 1e-3;
    auto const before = let_in_at_.size();
    found_.demand(drawn_, "let_in_before_the_draw", "");
    found_.demand(through > before && through <= people_.size(), "nobody_there",
                  fmt::format("places {} to {}", before + 1, through));
    if (through <= before || through > people_.size()) {
      return true;
    }
    earn();
    credit_ -= static_cast<double>(through - before);
    found_.demand(credit_ >= -kRounding, "too_fast",
                  fmt::format("{} people at once", through - before));
    credit_ = std::max(credit_, 0.0);
    out_.lull_max = std::max(out_.lull_max, now_ - *waiting_since_);
    waiting_since_.reset();
    let_in_at_.resize(through, now_);
    note_waiting();
    return true;
  }

  bool change_pace(std::int64_t per_minute) {
    earn();
    pace_ = per_minute;
    return true;
  }

  void note_waiting() {
    if (drawn_ && !waiting_since_ && people_.size() > let_in_at_.size()) {
      waiting_since_ = now_;
    }
  }

  std::uint64_t const asked_for_;
  fairness_report out_;
  findings found_;
  std::string seal_ = std::string(2 * sizeof(digest256), '0');

  std::string commitment_;
  instant doors_at_{};
  instant opens_at_{};
  instant ends_at_{};
  std::int64_t at_once_ = 0;
  std::int64_t pace_ = 0;
  milliseconds admission_time_{};

  instant now_{};
  bool drawn_ = false;
  std::vector<std::uint64_t> people_;                           // by number; once drawn, by place
  std::vector<std::size_t> places_;                             // of those drawn, by number
  std::unordered_map<std::uint64_t, std::size_t> last_number_;  // of each person
  std::vector<instant> let_in_at_;                              // by place
  double credit_ = 0;                                           // people who may be let in
  instant credit_at_{};
  std::optional<instant> waiting_since_;
};

}  // namespace

fairness_report check_fairness(std::istream& record,
                               std::vector<admission_use> const& uses,
                               std::uint64_t person) {
  auto walk = fairness_walk{person};
  walk.read(record);
  walk.read(uses);
  return walk.finish();
}

}  // namespace chepiao
