#include "server/offsite/divergence.h"

#include <algorithm>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "platform/base/io.h"
#include "platform/base/order_reference.h"
#include "platform/text/byte_view.h"
#include "platform/text/scan.h"
#include "sales/event/record.h"
#include "server/offsite/contents.h"

namespace chepiao::app::offsite {
namespace {

constexpr auto kUnsharedSalesMax = std::size_t{2000};  // for each side
constexpr auto kMissingSalesFile = "missing-sales";
constexpr auto kChangesReadMax = std::size_t{20'000};

void add_sales(journal::row const& row, bool is_here, divergence& to) {
  if (row.kind != journal::row_kind::data) return;
  for (auto const& each : chepiao::decode(row.payload)) {
    auto const add = [&](order_id order, bool is_refund) {
      to.is_truncated = to.is_truncated || to.sales.size() == kUnsharedSalesMax;
      if (to.sales.size() < kUnsharedSalesMax)
        to.sales.push_back({order, each.at, is_refund, is_here});
    };
    for (auto const& what : each.events) {
      if (auto const* const e = std::get_if<payment_captured>(&what)) add(e->order, false);
      if (auto const* const e = std::get_if<tickets_refunded>(&what)) add(e->order, true);
      if (auto const* const e = std::get_if<card_refunded>(&what)) add(e->order, true);
      // A change that costs nothing has no payment, and a waitlist request had it earlier.
      auto const* const ticketed = std::get_if<order_ticketed>(&what);
      if (ticketed != nullptr && (to.sales.empty() || to.sales.back().order != ticketed->order)) {
        add(ticketed->order, false);
      }
    }
  }
}

// A backup has no position. It has all that the copy had when its journal last had a record.
copy_position position_by_time(repository const& copy, journal::log& own) {
  auto last = own.end();
  // Each start since the restore has added a row.
  while (last.seq > 1 && own.some_after(last.seq - 1, 1).at(0).kind != journal::row_kind::data) {
    last = own.find(last.seq - 1).value();
  }
  auto out = copy_position{.shared_row = last.seq};
  for (auto const& base : copy.bases()) {
    if (base.at <= last.at) out.last = {base.run, base.ready};
  }
  for (auto const& each : copy.changes_in(changes_folder(out.last.run))) {
    if (each.at < last.at) out.last = std::max(out.last, each);
  }
  return out;
}

}  // namespace

divergence_search::divergence_search(repository const& copy,
                                     journal::log& own,
                                     std::optional<copy_position> const& from)
    : copy_{copy},
      own_{own},
      at_{from ? *from : position_by_time(copy, own)},
      first_run_{at_.last.run} {}

divergence divergence_search::update() {
  while (!theirs_.is_truncated) {
    auto const page = copy_.changes_after(at_.last);
    if (page.empty()) break;
    for (auto const& each : page) {
      read(each);
      at_.last = each;
      theirs_.other_server_at = each.at;
    }
    changes_read_ += page.size();
    theirs_.is_truncated = theirs_.is_truncated || changes_read_ >= kChangesReadMax;
  }
  auto ours = divergence{};
  for (auto seq = at_.shared_row; seq < own_.end().seq && !ours.is_truncated;) {
    auto const rows = own_.some_after(seq, kChunkBytes);
    if (rows.empty()) break;
    for (auto const& row : rows) {
      add_sales(row, true, ours);
    }
    seq = rows.back().seq;
  }
  auto out = theirs_;
  out.sales.insert(out.sales.end(), ours.sales.begin(), ours.sales.end());
  out.is_truncated = out.is_truncated || ours.is_truncated;
  out.has_writer_stopped = at_.last.is_last && !theirs_.is_truncated;
  return out;
}

void divergence_search::read(change_name const& name) {
  auto change = contents{};
  try {
    change = decode(copy_.read(to_text(name)));
  } catch (bad_object const&) {
    theirs_.is_truncated = true;
    return;
  }
  // A successor may have begun from less than this folder went on to upload.
  if (name.run != first_run_ && change.shared_row) {
    at_.shared_row = std::min(at_.shared_row, *change.shared_row);
  }
  theirs_.has_other_data =
      theirs_.has_other_data || !change.journals.empty() || !change.databases.empty();
  for (auto const& row : change.journals["journal.db"]) {
    if (own_.find(row.seq).value_or(journal::position{}).hash == row.hash) {
      at_.shared_row = std::max(at_.shared_row, row.seq);
    } else {
      add_sales(row, false, theirs_);
    }
  }
}

std::vector<unshared_sale> read_missing_sales(std::filesystem::path const& data_folder) {
  constexpr auto kBytesMax = std::uint64_t{16} << 20U;
  auto const bytes = system_io{}.read(data_folder / kMissingSalesFile, kBytesMax);
  auto out = std::vector<unshared_sale>{};
  for (auto text = bytes ? chars_of(*bytes) : std::string_view{}; !text.empty();) {
    auto line = take_field(text, '\n');
    auto const order = parse_order_id(take_field(line, ' '));
    auto const at = parse_rfc3339(take_field(line, ' '));
    if (order && at) out.push_back({*order, *at, line == "refund"});
  }
  return out;
}

void write_missing_sales(std::filesystem::path const& data_folder,
                         std::span<unshared_sale const> sales) {
  auto text = std::string{};
  for (auto const& each : sales) {
    text += fmt::format("{} {} {}\n", to_text(each.order), to_rfc3339_utc(each.at),
                        each.is_refund ? "refund" : "sale");
  }
  system_io{}.write_atomic(data_folder / kMissingSalesFile, bytes_of(text));
}

std::string describe(divergence const& found) {
  auto out = std::string{};
  for (auto const& each : found.sales) {
    out += fmt::format("  {}  {:<6}  order {}  {}\n", to_rfc3339_utc(each.at),
                       each.is_refund ? "refund" : "sale", to_text(reference_of(each.order)),
                       each.is_here ? "only on this server" : "not on this server");
  }
  return found.is_truncated ? out + "  There may be more.\n" : out;
}

}  // namespace chepiao::app::offsite
