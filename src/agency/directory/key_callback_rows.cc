#include "agency/directory/key_callback_rows.h"

#include <cstdint>

#include "platform/db/values.h"

namespace chepiao::offices {
namespace {

cell default_callback_cell(std::uint64_t key) {
  return {.column = "api_config_callbacks.url", .row = key};
}

}  // namespace

config_book with_default_callbacks(sql::connection& db, cipher const& keys, config_book book) {
  auto rows = db.prepare("SELECT config, url FROM api_config_callbacks");
  while (rows.step()) {
    auto const key = value_at<std::uint64_t>(rows, 0);
    book.configs.at(key).details.callback_url = keys.open(rows.blob(1), default_callback_cell(key));
  }
  return book;
}

void store_default_callback(sql::connection& db, cipher const& keys, api_config const& key) {
  if (key.details.callback_url.empty()) {
    run_once(db, "DELETE FROM api_config_callbacks WHERE config = ?", key.number);
    return;
  }
  run_once(db, "INSERT OR REPLACE INTO api_config_callbacks VALUES (?, ?)", key.number,
           keys.seal(key.details.callback_url, default_callback_cell(key.number)));
}

}  // namespace chepiao::offices
