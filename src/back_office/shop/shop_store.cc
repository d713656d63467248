#include "back_office/shop/shop_store.h"

#include <string>
#include <utility>

#include "back_office/records/back_office_db.h"
#include "back_office/shop/shop_content.h"
#include "back_office/shop/terms_versions.h"
#include "platform/db/values.h"
#include "platform/text/byte_view.h"

namespace chepiao {
namespace {

std::uint32_t publish_terms_of(sql::connection& db, shop_content const& content) {
  auto const terms = content.pages.find(kTermsSlug);
  return terms != content.pages.end() ? publish_terms(db, *terms->second) : 0;
}

// Terms that an earlier release published get their number here.
shop_content load_content(sql::connection& db) {
  auto out = shop_content{};
  out.appearance.color = srgb_color::parse(db.query_text("SELECT color FROM shop_color"));
  for (auto rows = db.prepare("SELECT name, file FROM shop_images"); rows.step();) {
    if (auto image = shop_image::of(std::string{chars_of(rows.blob(1))})) {
      out.appearance.images.emplace(rows.text(0), *std::move(image));
    }
  }
  auto rows = db.prepare(
      "SELECT slug, sort_order, title_zh, title_en, text_zh, text_en, updated_at FROM shop_pages");
  while (rows.step()) {
    auto slug = std::string{};
    auto page = shop_page{};
    read_row(rows, slug, page.sort_order, page.title_zh, page.title_en, page.text_zh, page.text_en,
             page.updated_at);
    out.pages.emplace(std::move(slug), std::make_shared<shop_page const>(std::move(page)));
  }
  out.terms_version = publish_terms_of(db, out);
  return out;
}

void store_appearance(sql::connection& db,
                      shop_appearance const& before,
                      shop_appearance const& after) {
  if (after.color != before.color) {
    run_once(db, "DELETE FROM shop_color");
    if (after.color) {
      run_once(db, "INSERT INTO shop_color VALUES (1, ?)", after.color->text());
    }
  }
  for (auto const& [name, image] : before.images) {
    if (!after.images.contains(name)) {
      run_once(db, "DELETE FROM shop_images WHERE name = ?", name);
    }
  }
  for (auto const& [name, image] : after.images) {
    auto const old = before.images.find(name);
    if (old == before.images.end() || old->second.digest != image.digest) {
      run_once(db, "INSERT OR REPLACE INTO shop_images VALUES (?, ?)", name, bytes_of(*image.file));
    }
  }
}

void store_pages(sql::connection& db, shop_content const& before, shop_content const& after) {
  for (auto const& [slug, page] : before.pages) {
    if (!after.pages.contains(slug)) {
      run_once(db, "DELETE FROM shop_pages WHERE slug = ?", slug);
    }
  }
  for (auto const& [slug, page] : after.pages) {
    auto const old = before.pages.find(slug);
    if (old == before.pages.end() || old->second != page) {
      run_once(db, "INSERT OR REPLACE INTO shop_pages VALUES (?, ?, ?, ?, ?, ?, ?)", slug,
               page->sort_order, page->title_zh, page->title_en, page->text_zh, page->text_en,
               page->updated_at);
    }
  }
}

}  // namespace

shop_store::shop_store(back_office_db& records)
    : records_{records},
      content_{std::make_shared<shop_content const>(records.write(load_content))} {}

std::shared_ptr<shop_content const> shop_store::current() const {
  auto const lock = std::lock_guard{content_mutex_};
  return content_;
}

std::uint32_t shop_store::terms_version() const {
  auto const lock = std::lock_guard{content_mutex_};
  return content_->terms_version;
}

std::shared_ptr<shop_content const> shop_store::change(
    std::function<bool(shop_content&)> const& edit) {
  auto const one_at_a_time = std::lock_guard{change_mutex_};
  auto before = current();
  auto const after = std::make_shared<shop_content>(*before);
  if (!edit(*after)) return before;
  records_.write([&](sql::connection& db) {
    store_appearance(db, before->appearance, after->appearance);
    store_pages(db, *before, *after);
    after->terms_version = publish_terms_of(db, *after);
  });
  auto const lock = std::lock_guard{content_mutex_};
  content_ = after;
  return content_;
}

}  // namespace chepiao
