#include "back_office/shop/terms_versions.h"

#include <tuple>

#include "platform/db/values.h"

namespace chepiao {
namespace {

std::uint32_t latest_terms_version(sql::connection& db) {
  auto row = db.prepare("SELECT version FROM shop_terms ORDER BY version DESC LIMIT 1");
  return row.step() ? value_at<std::uint32_t>(row, 0) : 0;
}

}  // namespace

std::uint32_t publish_terms(sql::connection& db, shop_page const& page) {
  auto const texts_of = [](shop_page const& p) {
    return std::tie(p.title_zh, p.title_en, p.text_zh, p.text_en);
  };
  auto const latest = latest_terms_version(db);
  if (auto const known = find_terms(db, latest); known && texts_of(*known) == texts_of(page)) {
    return latest;
  }
  run_once(db, "INSERT INTO shop_terms VALUES (?, ?, ?, ?, ?, ?)", std::int64_t{latest} + 1,
           page.title_zh, page.title_en, page.text_zh, page.text_en, page.updated_at);
  return latest + 1;
}

std::optional<shop_page> find_terms(sql::connection& db, std::uint32_t version) {
  auto row = db.prepare(
      "SELECT title_zh, title_en, text_zh, text_en, published_at FROM shop_terms"
      " WHERE version = ?");
  if (!fill(row, std::int64_t{version}).step()) return std::nullopt;
  auto page = shop_page{};
  read_row(row, page.title_zh, page.title_en, page.text_zh, page.text_en, page.updated_at);
  return page;
}

}  // namespace chepiao
