#include "agency/service/cloud.h"

#include <algorithm>
#include <filesystem>
#include <string_view>
#include <utility>

#include "agency/directory/record_file.h"
#include "agency/service/agency_refunds.h"
#include "agency/service/pnr_ownership.h"
#include "agency/tasks/schema.h"
#include "identity/accounts/key_keeper.h"
#include "platform/base/guarded_clock.h"
#include "platform/crypto/hash.h"
#include "platform/crypto/rotated_keys.h"
#include "platform/journal/open_journal.h"
#include "platform/text/byte_view.h"

namespace chepiao::api {
namespace {

constexpr auto kCatchUp = seconds{5};
// Of users' calls only questions need one; a task done at the host is a dozen calls of a terminal.
constexpr auto kUserNonces = std::size_t{1'000'000};
constexpr auto kTerminalNonces = std::size_t{4'000'000};

std::filesystem::path made(agency_parts const& with) {
  auto folder = with.data_folder / "agency";
  with.files.create_folders(folder / "snapshots");
  // What a crash left of files that somebody asked for names people.
  std::filesystem::remove_all(folder / "exports");
  with.files.create_folders(folder / "exports");
  return folder;
}

// When the last process before this one ended at the latest. The clock may have been set back.
instant end_of_last_run(journal::log const& log, clock const& time) {
  return log.end().seq > 0 ? std::max(time.now(), corrected(time, log.end().at)) : instant{};
}

signing::verifier_terms terms_of(agency_cloud const& all,
                                 std::string_view nonce_file,
                                 std::size_t nonces) {
  auto const& with = all.with;
  auto const window = all.back.now()->settings->value(offices::setting::signing_window);
  auto out = signing::verifier_terms{.window = seconds{window}, .nonces_max = nonces};
  if (auto const shared_from = all.nonces.remembers_from()) {
    out.remembers_from = *shared_from;
    return out;
  }
  out.remembers_from = end_of_last_run(*all.log, with.time);
  out.log = signing::nonce_log_options{.file = with.data_folder / "agency" / nonce_file,
                                       .run = all.log->end().epoch + 1,
                                       .boot = signing::current_boot_id(),
                                       .now = with.time.now()};
  return out;
}

host::parts host_parts(agency_cloud& all) {
  auto const& with = all.with;
  return {.data_folder = with.data_folder,
          .catalog = with.catalog,
          .sales = with.sales,
          .people = with.people,
          .offices = all.host_offices,
          .time = with.time,
          .chance = with.chance,
          .past = [&with]() -> order_store* {
            auto const is_there =
                with.projected.wait_for(with.sales.figures().durable_seq, kCatchUp);
            return is_there ? &with.orders : nullptr;
          },
          .run = [&all](auto work) { return all.typists.run(urgency::hold, std::move(work)); },
          .paying_task = [&all](auto const& asked) { return all.fares.paying_task(asked); },
          .may_use =
              [&all](account_id typist, agency::office_no office, host::pnr_origin const& pnr) {
                if (!cloud::is_terminal(typist)) {
                  return agency::pnr_ownership{all, pnr}.allows(typist, office);
                }
                return pnr.office == office || agency::pnr_ownership{all, pnr}.allows_terminal(
                                                   cloud::terminal_of(typist), office);
              },
          .after_refund = [&all] { cloud::try_to_credit_refunds(all); }};
}

}  // namespace

agency_cloud::agency_cloud(agency_parts parts)
    : with{std::move(parts)},
      back{with.data_folder, offices::directory_key(with.people.keys().at_start()), with.time,
           with.chance, with.people.keys().rotations_at_start()},
      seal{rotated_keys(bureau::tasks_store().key(with.people.keys().at_start()),
                        with.people.keys().rotations_at_start()),
           with.chance},
      log{journal::open_journal(made(with))},
      callbacks{back},
      planned{*this},
      caretakers{back, with.people.access(), with.time},
      nonces{with.data_folder / "agency", with.time, end_of_last_run(*log, with.time)},
      users{terms_of(*this, "user-nonces", kUserNonces)},
      terminals{terms_of(*this, "terminal-nonces", kTerminalNonces)},
      quota{with.chance},
      traces{with.data_folder / "agency", seal},
      screens{traces, back.watch, with.time.now()},
      tasks{{.log = *log,
             .folder = with.data_folder / "agency",
             .time = with.time,
             .files = with.files,
             .seal = seal,
             .secret = hmac_sha256(with.people.agency_key(), bytes_of("fingerprints")),
             .caller = with.way_out,
             .signer = callbacks,
             .clerk = planned,
             .zones = zones,
             .listener = &changes,
             .staff = &caretakers},
            {.rules = back.now()->settings->dispatch_rules()}},
      host_offices{back, with.people.access(), with.time},
      host_sessions{host_parts(*this)} {}

agency_cloud::~agency_cloud() = default;

}  // namespace chepiao::api
