#include <charconv>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "platform/crypto/hash.h"
#include "platform/journal/open_journal.h"
#include "platform/text/hex.h"
#include "retail/waiting_room/fairness.h"
#include "retail/waiting_room/hall_records.h"
#include "server/settings/commands.h"
#include "server/settings/exit_code.h"
#include "server/storage/data_folder.h"
#include "server/storage/folder_role.h"
#include "server/storage/store_check.h"

namespace chepiao::app {
namespace {

std::uint64_t person_in(std::string const& text) {
  auto value = std::uint64_t{0};
  auto const [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, 16);
  if (!text.empty() && (error != std::errc{} || end != text.data() + text.size())) {
    throw std::runtime_error{text + " is not a participant ID; expected 16 hex digits"};
  }
  return value;
}

boost::json::object to_json(fairness_report const& r) {
  auto findings = boost::json::array{};
  for (auto const& f : r.findings) {
    findings.push_back({{"line", f.seq}, {"code", f.code}, {"detail", f.detail}});
  }
  auto out = boost::json::object{{"clean", r.clean()},
                                 {"sale", std::to_string(r.sale)},
                                 {"name", r.name},
                                 {"lines", r.lines},
                                 {"seal", to_hex(r.seal)},
                                 {"entered", r.entered},
                                 {"drawn", r.drawn},
                                 {"let_in", r.let_in},
                                 {"purchases", r.uses},
                                 {"lull_ms_max", r.lull_max.count()},
                                 {"findings_total", r.findings_total},
                                 {"findings", std::move(findings)}};
  if (r.asked_for) {
    out["place"] = r.asked_for->place;
  }
  return out;
}

void print_text(fairness_report const& r, std::string const& person) {
  fmt::print(
      "sale {}: {}\n"
      "{} joined, {} of them in the draw, {} admitted, {} purchases\n"
      "longest gap between admissions while people waited: {} s\n"
      "last chain hash {}\n",
      r.sale, r.name, r.entered, r.drawn, r.let_in, r.uses, r.lull_max.count() / 1000,
      to_hex(r.seal));
  for (auto const& f : r.findings) {
    fmt::print("{}: {}: {}\n", f.seq, f.code, f.detail);
  }
  if (!person.empty()) {
    if (!r.asked_for) {
      fmt::print("{} never joined\n", person);
    } else if (r.asked_for->let_in_at) {
      fmt::print("{} had position {}, admitted at {}\n", person, r.asked_for->place,
                 to_rfc3339_utc(*r.asked_for->let_in_at));
    } else {
      fmt::print("{} had position {}, not admitted\n", person, r.asked_for->place);
    }
  }
  fmt::print("{}\n",
             r.clean() ? "fair by its rules" : fmt::format("{} findings", r.findings_total));
}

bool tell(fairness_arguments const& a, fairness_report const& report) {
  if (a.print == import_arguments::output::json) {
    fmt::print("{}\n", boost::json::serialize(to_json(report)));
  } else {
    print_text(report, a.person);
  }
  return report.clean();
}

std::string whole_record(hall_records const& records, sale_id sale) {
  constexpr auto kPart = std::size_t{16} * 1024 * 1024;
  auto out = std::string{};
  auto page = std::uint32_t{0};
  for (auto part = records.read_after(sale, page, kPart); !part.empty();
       part = records.read_after(sale, page, kPart)) {
    out += part;
  }
  return out;
}

void publish(std::filesystem::path const& file, std::string const& text) {
  auto out = std::ofstream{file, std::ios::binary};
  out << text;
  out.close();
  if (!out) {
    throw std::runtime_error{"cannot write " + file.string()};
  }
}

// What the journal says, without which the record is half of it.
std::map<std::uint64_t, std::vector<admission_use>> uses_in(data_folder const& folder) {
  if (!std::filesystem::exists(folder.journal())) {
    return {};
  }
  return admissions_used(*journal::open_journal(folder.path()));
}

// Those that have a record, and those that should have one.
std::set<std::uint64_t> sales_in(
    hall_records const& records,
    std::map<std::uint64_t, std::vector<admission_use>> const& bought) {
  auto out = std::set<std::uint64_t>{};
  for (auto const sale : records.sales()) {
    out.insert(std::to_underlying(sale));
  }
  for (auto const& [sale, uses] : bought) {
    out.insert(sale);
  }
  return out;
}

// Everything that the folder has, or the one sale that was named.
int check_folder(fairness_arguments const& a) {
  require_embedded_data(a.data);
  auto const folder = data_folder{a.data};
  require_stores(folder.path());
  if (!std::filesystem::exists(folder.path() / "hall.db")) {
    fmt::print(stderr, "chepiao: {} contains no waiting room records\n", a.data.string());
    return kBadUsage;
  }
  auto const records = hall_database{folder.path()};
  auto bought = uses_in(folder);
  auto all = sales_in(records, bought);
  if (a.sale != 0) {
    auto const is_there = all.contains(a.sale);
    all = is_there ? std::set{a.sale} : std::set<std::uint64_t>{};
  }
  if (all.empty()) {
    throw std::runtime_error{"there is no such sale"};
  }
  auto is_clean = true;
  for (auto const sale : all) {
    auto text = whole_record(records, sale_id{sale});
    if (a.publish) {
      publish(*a.publish, text);
    }
    auto in = std::istringstream{std::move(text)};
    auto report = check_fairness(in, bought[sale], person_in(a.person));
    report.sale = sale;  // also of one whose record is gone
    is_clean = tell(a, report) && is_clean;
  }
  return is_clean ? kDone : kNotClean;
}

}  // namespace

int verify_fairness(fairness_arguments const& a) {
  if (!a.record) {
    return check_folder(a);
  }
  auto in = std::ifstream{*a.record, std::ios::binary};
  if (!in) {
    throw std::runtime_error{"cannot read " + a.record->string()};
  }
  return tell(a, check_fairness(in, {}, person_in(a.person))) ? kDone : kNotClean;
}

}  // namespace chepiao::app
