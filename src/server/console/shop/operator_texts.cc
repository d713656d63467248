#include "server/console/shop/operator_texts.h"

#include <unordered_set>
#include <utility>

#include "back_office/shop/shop_content.h"
#include "back_office/shop/shop_store.h"
#include "catalog/fare/passenger_types.h"
#include "catalog/fare/products.h"
#include "catalog/timetable/english_name.h"
#include "catalog/timetable/place_index.h"
#include "platform/i18n/operator_translations.h"
#include "platform/i18n/operator_wording.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {
namespace {

class operator_text_list {
 public:
  void add(std::string_view kind, std::string_view local, std::string_view english = {}) {
    auto const source = source_text(local, english);
    if (!source.empty() && sources_.emplace(source).second) {
      texts_.push_back({kind, std::string{local}, std::string{english}});
    }
  }

  void add_pages(shop_content const& content) {
    for (auto const& [slug, page] : content.pages) {
      add("page", page->text_zh, page->text_en);
      add("page_title", page->title_zh, page->title_en);
    }
  }

  void add_offers(product_book const& book, tariff const& prices) {
    for (auto const& each : book.products) {
      add("product", each.name.name_zh, each.name.name_en);
      add("description", each.description_zh, each.description_en);
    }
    for (auto const& each : offered_passenger_types(prices)) {
      add("passenger_type", each.name.name_zh, each.name.name_en);
      add("proof", each.proof_zh, each.proof_en);
    }
  }

  void add_places(timetable const& schedule) {
    for (auto i = std::uint32_t{0}; i < schedule.stations.size(); ++i) {
      auto const& each = schedule.stations[i];
      if (each.is_deleted) continue;
      add("station", each.name, english_name(each));
      add("city", each.city, place_index_of(schedule).city_en(station_id{i}));
      add("directions", each.directions);
    }
  }

  std::vector<operator_text> take() && { return std::move(texts_); }

 private:
  std::vector<operator_text> texts_;
  std::unordered_set<std::string> sources_;
};

}  // namespace

std::string_view operator_text::source() const {
  return source_text(local, english);
}

std::vector<operator_text> operator_texts(request_context const& c) {
  auto out = operator_text_list{};
  out.add("name", c.schedule.name);
  auto const connected = c.version.facts.connected.get();
  out.add("sign_in", connected.provider_zh, connected.provider_en);
  out.add_offers(c.catalog.products, c.catalog.prices());
  for (auto const& each : c.schedule.place_classes) out.add("class", each.name_zh, each.name_en);
  out.add_pages(*c.shop.current());
  out.add_places(c.schedule);
  return std::move(out).take();
}

untranslated_text untranslated(operator_text const& of, language in) {
  auto const is_chinese = in == language::zh;
  if (of.kind == "directions") return {of.local, in != default_language()};
  if (of.kind == "name" || of.kind == "station" || of.kind == "city") {
    // A proper name serves in any language whose readers know its script.
    auto const shown = untranslated_place(of.local, of.english, in);
    auto const is_known = is_in_latin_script(in == language::en ? shown : of.local);
    return {std::string{shown}, !is_chinese && !is_known};
  }
  auto const& own = is_chinese ? of.local : of.english;
  auto const stored = own.empty() ? of.source() : own;
  if (auto built_in = built_in_name_in(stored, in)) return {*std::move(built_in)};
  // A product with one name has it in both fields.
  auto const fits = is_chinese ? !is_in_latin_script(own)
                               : in == language::en && !own.empty() && is_in_latin_script(own);
  return {std::string{stored}, !fits};
}

}  // namespace chepiao::api::console
