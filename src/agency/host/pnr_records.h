#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "agency/host/host_file.h"
#include "agency/host/pnr.h"
#include "platform/base/instant.h"
#include "platform/base/rng.h"
#include "platform/base/service_day.h"
#include "platform/crypto/cipher.h"
#include "platform/crypto/keyed_hash.h"

namespace chepiao::host {

// By what a PNR is looked for.
enum class mark : std::uint8_t { name, document, remark };

// Something that is done once, however often it is asked for: who asked under which key, and for
// what.
struct done_once {
  digest128 id{};
  digest128 meaning{};
};

// PNRs on the disk, what is written about people sealed. What a call wrote is durable when it
// returns. All throw sql::error, those that read corrupt_bytes. Any thread.
class pnr_records {
 public:
  pnr_records(host_file&,
              digest256 const& key,
              rng&,
              std::span<secret_key const> key_rotations = {});

  struct written {
    pnr what;
    bool is_old = false;  // it was asked for before: this is what was written then
    bool is_same = true;  // and it was the same that was asked for
  };
  // A new one, to which it gives its number.
  written add(pnr, std::optional<done_once> const&);
  // The people of `part` leave `rest` for a PNR of their own. Nothing when somebody else changed
  // `rest` since it was read.
  std::optional<written> split(pnr const& rest, pnr part, std::optional<done_once> const&);
  // Its text, one version later. False when somebody else changed it since it was read.
  bool change(pnr const&);
  // The core made another order of it: an earlier answer, of which nothing is written here.
  void tie(std::int64_t number, order_id);
  // It never came to be.
  void drop(std::int64_t number);

  // Something is done to a known one; the first that was noted under an id stays.
  void note(done_once const&, std::int64_t number);

  std::optional<pnr> find(std::int64_t number);
  std::optional<pnr> find_done(digest128 const& id);
  std::vector<pnr> of_order(order_id);
  std::vector<pnr> of_series(std::int64_t series);
  // An office's own, the newest first.
  std::vector<pnr> marked(agency::office_no, mark, std::string_view text, std::size_t limit);

  // Older ones of which nobody has seen yet whether the core knows their orders.
  std::vector<pnr> unproven(instant made_before, std::size_t limit);
  void prove(std::int64_t number);
  // Those numbered above `after` whose last day is before this one, by their numbers.
  std::vector<pnr> travelled(service_day before, std::int64_t after, std::size_t limit);
  // Deletes the first ones, and gives the others a later last day. One transaction.
  void expire(std::span<std::int64_t const> numbers,
              std::span<std::pair<std::int64_t, service_day> const> postponed);
  void forget(account_id);

 private:
  std::int64_t mark_of(agency::office_no, mark, std::string_view text) const;
  void insert(pnr&);
  void seal_text(pnr const&);
  void write_marks(pnr const&);
  bool update(pnr const&);
  std::optional<written> known(std::optional<done_once> const&);
  void remember(std::optional<done_once> const&, std::int64_t number);
  pnr read(sql::statement const&) const;
  std::vector<pnr> read_all(sql::statement&) const;

  host_file& file_;
  keyed_hash marks_;
  cipher seals_;
};

}  // namespace chepiao::host
