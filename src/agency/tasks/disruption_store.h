#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "agency/tasks/disruption_row.h"
#include "agency/tasks/page.h"
#include "agency/tasks/told.h"
#include "platform/db/sql.h"

namespace chepiao::bureau {

class callback_sender;
class reading_room;
class writer;

// Where a user's program hears of disruptions.
struct disruption_subscription {
  std::uint64_t key = 0;  // the number of the API key that signs
  std::string url{};
};

struct disruption_delivery {
  std::string source;  // names the event: a user hears of it once for each reference
  disruption_row row;
  std::optional<disruption_subscription> callback{};
};

// How far the disruption feed has read the order store.
struct feed_position {
  std::int64_t notice = 0;
  std::int64_t step = 0;
};

// Repository of the disruptions that users were told of, and of their callback subscriptions. Any
// thread; methods that return a value read the disk.
class disruption_store {
 public:
  // An inbox with more unread disruptions than this has one entry for all of them.
  static constexpr auto kInboxEntriesMax = std::uint64_t{20};

  disruption_store(writer& w, callback_sender& sender, reading_room& room)
      : writer_{w}, sender_{sender}, room_{room} {}

  // Stores them with their inbox entries, emails and callbacks, and the position, all or nothing.
  void deliver(std::vector<disruption_delivery>, std::optional<feed_position>, told<void>);
  std::optional<feed_position> position() const;  // nothing before the feed's first run

  // An empty reference matches all.
  page<disruption_row> list(account_id, std::string const& reference, page_place) const;
  std::optional<disruption_row> find(std::uint64_t id) const;
  bool has_delivered(disruption_delivery const&) const;

  std::optional<disruption_subscription> subscription_of(account_id) const;
  void subscribe(account_id, std::optional<disruption_subscription>, told<void>);

 private:
  writer& writer_;
  callback_sender& sender_;
  reading_room& room_;
};

std::optional<disruption_row> find_disruption(sql::connection&, std::uint64_t id);
// These two also delete their callbacks. The first does a part if there are many, and returns
// whether it has deleted any.
bool expire_disruptions(sql::connection&, instant before);
void erase_disruptions(sql::connection&, account_id);

// Migration step of bureau.db.
inline constexpr auto kDisruptionTables = R"sql(
CREATE TABLE disruptions (
  id         INTEGER PRIMARY KEY AUTOINCREMENT,
  user       INTEGER NOT NULL,
  reference  TEXT    NOT NULL,
  is_pnr     INTEGER NOT NULL,
  source     TEXT    NOT NULL,
  at         INTEGER NOT NULL,
  details    TEXT    NOT NULL,
  title_zh   TEXT    NOT NULL,
  text_zh    TEXT    NOT NULL,
  title_en   TEXT    NOT NULL,
  text_en    TEXT    NOT NULL,
  UNIQUE (user, reference, source)
) STRICT;
CREATE INDEX disruptions_of ON disruptions (user, id);
CREATE TABLE disruption_subscriptions (
  user        INTEGER PRIMARY KEY,
  credential  INTEGER NOT NULL,
  url         TEXT    NOT NULL
) STRICT;
)sql";

}  // namespace chepiao::bureau
