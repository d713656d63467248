#include "retail/waiting_room/fact_text.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <iterator>
#include <type_traits>
#include <utility>

#include <fmt/format.h>

#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"
#include "platform/text/hex.h"

namespace chepiao {
namespace {

constexpr auto kSealWord = std::string_view{"seal "};

template <typename Value>
std::int64_t count_of(Value value) {
  if constexpr (std::is_same_v<Value, instant>) {
    return value.time_since_epoch().count();
  } else {
    return value.count();
  }
}

std::string services_text(std::vector<service_id> const& services) {
  if (services.empty()) {
    return "all";
  }
  auto out = std::string{};
  for (auto const id : services) {
    fmt::format_to(std::back_inserter(out), "{}{}", out.empty() ? "" : ",", std::to_underlying(id));
  }
  return out;
}

struct line_writer {
  std::string& out;

  template <typename... Values>
  void line(fmt::format_string<Values...> form, Values&&... values) {
    fmt::format_to(std::back_inserter(out), form, std::forward<Values>(values)...);
    out += '\n';
  }
  void operator()(sale_announced const& f) {
    auto const& p = f.plan;
    line("sale {} {} commit {} salt {}", count_of(f.at), std::to_underlying(f.sale),
         to_hex(f.commitment), to_hex(f.salt));
    line("name {}", p.name);
    line("sells {} {} {}", p.first_day.days, p.last_day.days, services_text(p.services));
    line("times {} {} {}", count_of(p.doors_at), count_of(p.opens_at), count_of(p.ends_at));
    line("rules {} {} {} {} {}", p.at_once, p.per_minute, count_of(p.admission_time),
         count_of(p.account_age_min), p.entries_max);
  }
  void operator()(person_entered const& f) {
    line("enter {} {} {:016x}", count_of(f.at), f.number, std::to_underlying(f.who));
  }
  void operator()(order_drawn const& f) { line("draw {} {}", count_of(f.at), to_hex(f.seed)); }
  void operator()(people_let_in const& f) { line("admit {} {}", count_of(f.at), f.through); }
  void operator()(pace_changed const& f) { line("pace {} {}", count_of(f.at), f.per_minute); }
  void operator()(sale_ended const& f) { line("end {}", count_of(f.at)); }
};

digest256 seal_of(digest256 const& before, std::string_view lines) {
  return sha256{}.update(to_hex(before)).update(lines).finish();
}

// The words of the lines of one page.
class page_reader {
 public:
  explicit page_reader(std::string_view page) : rest_{page} {}

  bool at_end() const { return rest_.empty(); }
  void next_line() {
    auto const end = rest_.find('\n');
    need(end != std::string_view::npos);
    line_ = rest_.substr(0, end);
    rest_.remove_prefix(end + 1);
  }
  std::string_view word() {
    auto const end = line_.find(' ');
    auto const out = line_.substr(0, end);
    line_.remove_prefix(end == std::string_view::npos ? line_.size() : end + 1);
    return out;
  }
  void expect(std::string_view literal) { need(word() == literal); }
  std::string_view rest_of_line() { return std::exchange(line_, {}); }

  template <typename Integer>
  Integer number(int base = 10) {
    return number_in<Integer>(word(), base);
  }
  template <typename Integer>
  static Integer number_in(std::string_view text, int base = 10) {
    auto value = Integer{};
    auto const [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, base);
    need(error == std::errc{} && end == text.data() + text.size());
    return value;
  }
  instant time() { return instant{milliseconds{number<std::int64_t>()}}; }
  template <std::size_t Size>
  std::array<std::byte, Size> bytes() {
    auto const text = word();
    need(text.size() == 2 * Size);
    auto out = std::array<std::byte, Size>{};
    for (auto i = std::size_t{0}; i < Size; ++i) {
      out[i] = std::byte{number_in<std::uint8_t>(text.substr(2 * i, 2), 16)};
    }
    return out;
  }
  static void need(bool fits) {
    if (!fits) {
      throw corrupt_bytes{"the record of a waiting room has a line that says nothing"};
    }
  }

 private:
  std::string_view rest_;
  std::string_view line_;
};

std::vector<service_id> services_in(std::string_view text) {
  auto out = std::vector<service_id>{};
  while (text != "all" && !text.empty()) {
    auto const end = std::min(text.find(','), text.size());
    out.push_back(service_id{page_reader::number_in<std::uint32_t>(text.substr(0, end))});
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return out;
}

sale_announced read_announced(page_reader& in) {
  auto out = sale_announced{};
  out.at = in.time();
  out.sale = sale_id{in.number<std::uint64_t>()};
  in.expect("commit");
  out.commitment = in.bytes<32>();
  in.expect("salt");
  out.salt = in.bytes<16>();
  in.next_line();
  in.expect("name");
  out.plan.name = in.rest_of_line();
  in.next_line();
  in.expect("sells");
  out.plan.first_day.days = in.number<std::int32_t>();
  out.plan.last_day.days = in.number<std::int32_t>();
  out.plan.services = services_in(in.word());
  in.next_line();
  in.expect("times");
  out.plan.doors_at = in.time();
  out.plan.opens_at = in.time();
  out.plan.ends_at = in.time();
  in.next_line();
  in.expect("rules");
  out.plan.at_once = in.number<std::uint32_t>();
  out.plan.per_minute = in.number<std::uint32_t>();
  out.plan.admission_time = seconds{in.number<std::int64_t>()};
  out.plan.account_age_min = seconds{in.number<std::int64_t>()};
  out.plan.entries_max = in.number<std::uint32_t>();
  return out;
}

hall_fact read_fact(page_reader& in) {
  auto const what = in.word();
  if (what == "enter") {
    auto const at = in.time();
    auto const number = in.number<std::uint32_t>();
    return person_entered{.at = at, .number = number, .who = entrant{in.number<std::uint64_t>(16)}};
  }
  if (what == "admit") {
    auto const at = in.time();
    return people_let_in{.at = at, .through = in.number<std::uint32_t>()};
  }
  if (what == "draw") {
    auto const at = in.time();
    return order_drawn{.at = at, .seed = in.bytes<32>()};
  }
  if (what == "pace") {
    auto const at = in.time();
    return pace_changed{.at = at, .per_minute = in.number<std::uint32_t>()};
  }
  if (what == "end") {
    return sale_ended{.at = in.time()};
  }
  page_reader::need(what == "sale");
  return read_announced(in);
}

}  // namespace

void append_line(std::string& out, hall_fact const& fact) {
  std::visit(line_writer{out}, fact);
}

digest256 seal_page(std::string& page, digest256 const& before) {
  auto const seal = seal_of(before, page);
  page += kSealWord;
  page += to_hex(seal);
  page += '\n';
  return seal;
}

std::vector<hall_fact> read_page(std::string_view page, digest256& seal) {
  constexpr auto kSealLine = kSealWord.size() + 2 * sizeof(digest256) + 1;
  page_reader::need(page.size() > kSealLine);
  auto const lines = page.substr(0, page.size() - kSealLine);
  auto const next = seal_of(seal, lines);
  auto expected = std::string{kSealWord};
  expected += to_hex(next);
  expected += '\n';
  if (page.substr(lines.size()) != expected) {
    throw corrupt_bytes{"the record of a waiting room was changed"};
  }
  seal = next;
  auto out = std::vector<hall_fact>{};
  auto in = page_reader{lines};
  while (!in.at_end()) {
    in.next_line();
    out.push_back(read_fact(in));
    page_reader::need(in.rest_of_line().empty());
  }
  return out;
}

}  // namespace chepiao
