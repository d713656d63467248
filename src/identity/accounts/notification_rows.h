#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/db/sql.h"

namespace chepiao {

// How people want to be told of things, besides by mail. Numbers are drawn and never used again.
inline constexpr auto kNotificationTable = std::string_view{R"sql(
CREATE TABLE notification_channels (
  id          INTEGER PRIMARY KEY,
  account     INTEGER NOT NULL,
  settings    BLOB    NOT NULL
) STRICT;
CREATE INDEX notification_channels_of_account ON notification_channels (account, id);
)sql"};

struct notification_row {
  std::uint64_t id = 0;
  account_id account{};
  std::vector<std::byte> settings;  // sealed for {"notification_channels.settings", id}
};

// One thread at a time; throws sql::error.
class notification_rows {
 public:
  explicit notification_rows(sql::connection&);

  std::vector<notification_row> of(account_id);
  std::optional<notification_row> find(std::uint64_t id);
  void insert(notification_row const&);
  void erase(std::uint64_t id);

 private:
  static std::vector<notification_row> all(sql::statement&);

  sql::statement of_account_;
  sql::statement find_;
  sql::statement insert_;
  sql::statement erase_;
};

}  // namespace chepiao
