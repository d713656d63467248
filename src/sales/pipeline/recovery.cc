#include "sales/pipeline/recovery.h"

#include <utility>

#include "platform/base/bytes.h"
#include "platform/journal/recovery.h"
#include "platform/journal/replay.h"
#include "sales/event/record.h"

namespace chepiao {
namespace {

recovered_state fresh_state(selling_rules const& rules) {
  auto out = recovered_state{};
  out.seats = std::make_unique<availability>(rules.schedule.services.size());
  out.state = std::make_unique<engine>(rules, out.seats.get());
  return out;
}

recovered_state load(selling_rules const& rules, snapshot const& s) {
  if (engine::is_outdated(s.state)) {
    throw corrupt_bytes{"its format is outdated"};
  }
  auto out = fresh_state(rules);
  auto in = byte_reader{s.state};
  out.state->load(in);
  if (!in.at_end()) {
    throw corrupt_bytes{"bytes are left over"};
  }
  out.report.state_root = s.state_root;  // the file's checksum covers it
  return out;
}

void fold(journal::decoded_row<record> const& r, recovered_state& into) {
  into.state->apply_all(r.records);
  ++into.report.rows_folded;
  into.report.records_folded += r.records.size();
  into.bytes_folded += r.bytes;
}

}  // namespace

recovered_state load_snapshot(selling_rules const& rules,
                              journal::log& log,
                              snapshot_folder const& folder) {
  auto out = recovered_state{};
  auto chosen =
      journal::load_newest_snapshot(log, folder, [&](snapshot const& s) { out = load(rules, s); });
  if (!out.state) {
    out = fresh_state(rules);
  }
  out.report.snapshot_seq = chosen.seq;
  out.report.notes = std::move(chosen.notes);
  return out;
}

recovered_state recover(selling_rules const& rules,
                        journal::log& log,
                        snapshot_folder const& folder) {
  auto out = load_snapshot(rules, log, folder);
  journal::replay<record>(log, out.report.snapshot_seq, decode,
                          [&](auto const& row) { fold(row, out); });
  out.state->look_at_all_who_wait();
  out.report.catalog = out.state->version_in_force();
  out.report.catalog_digest = out.state->digest_in_force();
  if (out.report.records_folded > 0 || out.report.snapshot_seq == 0) {
    out.report.state_root = out.state->state_root();
  }
  return out;
}

}  // namespace chepiao
