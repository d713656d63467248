#include "catalog/bundle_import/import_bundle.h"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "catalog/bundle/carried_services.h"
#include "catalog/bundle/presets.h"
#include "catalog/bundle/side_files.h"
#include "catalog/bundle_import/kept_fares.h"
#include "catalog/bundle_import/merged_timetable.h"
#include "catalog/bundle_import/product_references.h"
#include "catalog/bundle_import/side_text.h"
#include "catalog/bundle_import/source_record.h"
#include "catalog/bundle_import/station_map_file.h"
#include "catalog/bundle_import/supplied_fares.h"
#include "catalog/bundle_import/unpacked_archive.h"
#include "catalog/fare/builtin_rules.toml.h"
#include "catalog/fare/native_tariff.h"
#include "catalog/fare/passenger_types.h"
#include "catalog/fare/rulebook_reader.h"
#include "catalog/feed/feed_source.h"
#include "catalog/feed/table_files.h"
#include "catalog/feed/table_folder.h"
#include "catalog/import/import.h"
#include "catalog/timetable/builtin_formations.toml.h"
#include "catalog/timetable/formations.h"
#include "catalog/timetable/formations_text.h"
#include "catalog/timetable/night_services.h"
#include "catalog/timetable/toml_names.h"
#include "platform/text/ascii.h"

namespace chepiao {
namespace {

namespace fs = std::filesystem;

constexpr auto kBaseRulesMax = std::size_t{100};
constexpr auto kPassengerTable = std::string_view{"passengers.csv"};

bool is_toml_name(std::string_view name) {
  return lower_case(name).contains(".toml");
}

bool is_side_file_name(std::string_view name) {
  auto const file = std::string{name};
  return is_toml_name(name) || find_table(std::span{&file, 1}, kStationMapFile) ||
         find_table(std::span{&file, 1}, kPassengerTable) ||
         std::ranges::any_of(kSideFiles, [&](side_file const& side) {
           return !is_toml_name(side.name) && find_table(std::span{&file, 1}, side.name);
         });
}

// Before the first import the operator's zone is not known; the default does for counting
// departures.
service_day today_for(catalog_bundle const* base, instant now) {
  if (base != nullptr) {
    return base->schedule->today(now);
  }
  auto none = timetable{};
  none.build_index();
  return none.today(now);
}

// A day that a draft changed keeps its coaches through an import, even if the feed lacks them.
bool uses_undefined_formation(timetable const& schedule, formation_catalog const& defined) {
  return std::ranges::any_of(schedule.services, [&](service const& each) {
    return !each.calls.empty() && !defined.has(schedule.formation_of(each).name);
  });
}

// The empty network of a new server has nothing to keep, and takes the name of its first feed.
bool has_setup(catalog_bundle const* base) {
  return base != nullptr &&
         (!base->schedule->services.empty() || base->schedule->name != kUnnamedNetwork);
}

bool has_word(std::string_view text, std::string_view word) {
  for (auto at = text.find(word); at != std::string_view::npos; at = text.find(word, at + 1)) {
    auto const end = at + word.size();
    if ((at == 0 || !is_alnum(text[at - 1])) && (end == text.size() || !is_alnum(text[end]))) {
      return true;
    }
  }
  return false;
}

// Whether the texts that stay still mean the same stations.
void check_station_codes(catalog_bundle const& base, catalog_bundle const& next) {
  auto kept = std::vector<std::pair<std::string_view, std::string_view>>{};
  for (auto const& side : kSideFiles) {
    if (side.text != &catalog_bundle::settings && side.text != &catalog_bundle::invoice_terms &&
        side.text != &catalog_bundle::preset && base.*side.text == next.*side.text) {
      kept.emplace_back(side.name, base.*side.text);
    }
  }
  if (auto const& rules = base.rules->sources; rules == next.rules->sources) {
    for (auto const& text : rules) {
      if (text != kBuiltinRules) {
        kept.emplace_back("rules.toml", text);
      }
    }
  }
  auto const& before = base.schedule->stations;
  for (auto i = std::size_t{0}; i < before.size(); ++i) {
    auto const& code = next.schedule->stations[i].code;
    for (auto const& [name, text] :
         code != before[i].code ? std::span{kept} : std::span{kept}.first(0)) {
      if (has_word(text, before[i].code)) {
        throw unusable_feed{"station_code_in_use",
                            fmt::format("{} would get the code {}, but the {} in force calls it {}",
                                        before[i].name, code, name, before[i].code)};
      }
    }
  }
}

// An export of release 0.1.0 has no preset.toml, but brings the built-in rules.
catalog_preset const& suitable_preset(timetable const& schedule,
                                      std::optional<rulebook> const& own_rules) {
  auto const& by_currency = preset_for(schedule.money);
  if (!is_neutral(by_currency) || (own_rules && own_rules->sources.back() == kBuiltinRules)) {
    return china_railway_preset();
  }
  auto const is_bus = [&](service const& each) {
    return each.calls.empty() || schedule.formation_of(each).coaches.size() == 1;
  };
  return std::ranges::all_of(schedule.services, is_bus) ? coach_preset() : by_currency;
}

// A feed that gets China Railway's trains, by name or by kind, keeps their definitions.
std::string preset_formations_for(timetable const& schedule, catalog_preset const& preset) {
  auto const defined = formation_catalog::parse(preset.formations, "formations.toml");
  return uses_undefined_formation(schedule, defined) ? kBuiltinFormations : preset.formations;
}

class bundle_importer {
 public:
  // `folder` has the source's files, of a GTFS archive only those beside the feed; empty: none.
  bundle_importer(import_request const& request, catalog_bundle const* base, fs::path folder)
      : request_{request},
        base_{base},
        is_first_{base == nullptr || is_new_installation(*base)},
        keeps_setup_{has_setup(base) && !request.replaces_all},
        today_{today_for(base, request.now)},
        source_{base != nullptr && !request.replaces_all ? source_record::parse(base->source)
                                                         : source_record{}},
        folder_{std::move(folder)},
        feed_{request.format == feed_format::gtfs || folder_.empty() ? request.source : folder_} {
    if (!folder_.empty()) {
      names_ = file_names_in(folder_);
    }
    // Only a fetched feed is known to come from the same hands as the last one.
    if (!request.keeps_terms || source_.format != request.format) {
      source_.encoding = request.encoding;
    }
  }

  imported_bundle run(import_progress const& progress) && {
    auto const rules_file =
        request_.rules || request_.keeps_terms ? request_.rules : find_loosely("rules.toml");
    auto own_rules = rules_file ? std::optional{read_rules(*rules_file)} : std::nullopt;
    auto const* const stated = stated_preset();
    auto const mapping = request_.mapping                         ? request_.mapping
                         : request_.format == feed_format::native ? find_loosely("formations.toml")
                                                                  : find("formations.toml");
    auto const merge = timetable_merge{base_ != nullptr ? base_->schedule.get() : nullptr, request_,
                                       source_.format.has_value()};
    auto const options = options_with(mapping, stated);
    auto feed = read_feed(options, merge.previous(), progress);
    auto const first_day = first_day_of(feed.schedule);
    auto const is_same_source = source_.format.value_or(request_.format) == request_.format;
    auto const later = source_.add_edition(first_day, last_day_of(feed.schedule), today_);
    merge.finish(feed, keeps_setup_, is_same_source, later, today_);
    auto const& preset = stated != nullptr ? *stated : suitable_preset(feed.schedule, own_rules);
    auto prices = read_tariff(feed, preset);
    if (prices.categories.empty()) {
      prices.categories = preset.categories;
    }
    if (keeps_setup_) {
      keep_product_areas(prices, *base_);
    }
    auto rules = own_rules   ? *std::move(own_rules)
                 : is_first_ ? rulebook::parse(preset.rules, "the built-in rules")
                             : *base_->rules;
    auto formations = mapping ? toml_side_text(*mapping, "bad_formations")
                      : keeps_setup_ && !(is_first_ && is_neutral(preset))
                          ? formations_in_force()
                          : preset_formations_for(feed.schedule, preset);
    feed.report.fares_assumed = prices.assumed;
    // The built-in rules, which an export may bring, name stations that most networks lack.
    if (rules_file && rules.sources.back() != kBuiltinRules) {
      report_unknown_codes(*rules_file, feed.schedule, feed.report);
    }
    rules.bind(feed.schedule);
    auto bundle =
        catalog_bundle{.schedule = std::make_shared<timetable const>(std::move(feed.schedule)),
                       .prices = std::make_shared<tariff const>(std::move(prices)),
                       .rules = std::make_shared<rulebook const>(std::move(rules)),
                       .formations = std::move(formations)};
    if (uses_undefined_formation(*bundle.schedule, options.formations(mapping))) {
      bundle.formations = formations_text(*bundle.schedule);
    }
    for (auto const& side : kSideFiles) {
      bundle.*side.text = read_side_file(side, feed.report);
    }
    bundle.preset = preset_text(preset);
    bundle.source = record_of(feed, *bundle.schedule).text();
    if (base_ != nullptr) {
      check_station_codes(*base_, bundle);
    }
    check_product_references(bundle, base_, feed.defined_classes, today_, feed.report);
    drop_notes_about_used_files(feed.report);
    if (mapping) supplied_.emplace("formations.toml");
    if (rules_file) supplied_.emplace("rules.toml");
    return {std::move(bundle),    std::move(feed.report), first_day,
            std::move(supplied_), is_same_source,         later};
  }

 private:
  // A GTFS feed stays the source when an export of it is imported. Its mappings outlast any import
  // in another format.
  source_record record_of(imported const& feed, timetable const& schedule) const {
    if (request_.format == feed_format::native && source_.format == feed_format::gtfs &&
        std::ranges::any_of(schedule.services, is_running_from_gtfs)) {
      return source_record::parse(base_->source);
    }
    auto out = source_;
    out.format = request_.format;
    if (request_.format == feed_format::gtfs) {
      out.station_map = feed.decisions;
      out.agencies = feed.agencies;
    }
    return out;
  }

  // As table_folder finds files, which takes rules.txt for rules.toml.
  std::optional<fs::path> find_loosely(std::string_view name) {
    auto unused = import_report{};
    auto found = folder_.empty() ? std::nullopt : table_folder{folder_, unused, {}}.find(name);
    if (found) {
      used_.push_back(*found);
    }
    return found;
  }

  // An invoices.csv that happens to lie beside a feed is not meant as invoices.toml.
  std::optional<fs::path> find(std::string_view name) {
    auto candidates = names_;
    std::erase_if(candidates, [&](auto const& n) { return is_toml_name(n) != is_toml_name(name); });
    auto const found = std::ranges::find(candidates, name) != candidates.end()
                           ? std::string{name}
                           : find_table(candidates, name);
    return found ? std::optional{used_.emplace_back(folder_ / *found)} : std::nullopt;
  }

  // Null if the feed's content decides.
  catalog_preset const* stated_preset() {
    if (auto const* const asked = find_preset(request_.preset)) {
      return asked;
    }
    if (auto const file = request_.keeps_terms ? std::nullopt : find("preset.toml")) {
      return &read_preset(toml_side_text(*file, "bad_settings"));
    }
    return is_first_ ? nullptr : &read_preset(base_->preset);
  }

  // Tickets were sold under the rules that an installation started with, so "built-in" means those.
  rulebook extending_preset(rulebook read, fs::path const& file) const {
    auto const started_with = base_ != nullptr ? read_preset(base_->preset).rules : kBuiltinRules;
    if (read.sources.size() != 2 || started_with == kBuiltinRules ||
        base_->rules->sources.front() != started_with) {
      return read;
    }
    auto const texts = std::array<std::string_view, 2>{started_with, read.sources.back()};
    return rulebook_reader{file.filename().string()}.read_again(texts);
  }

  rulebook load_rules(fs::path const& file) {
    auto texts = std::vector<std::string>{};
    while (!request_.rules && texts.size() < kBaseRulesMax) {
      auto const earlier = find(base_rules_name(texts.size() + 1));
      if (!earlier) {
        break;
      }
      texts.push_back(toml_side_text(*earlier, "bad_rules"));
    }
    if (texts.empty()) {
      return extending_preset(rulebook::load(file), file);
    }
    texts.push_back(toml_side_text(file, "bad_rules"));
    auto const views = std::vector<std::string_view>{texts.begin(), texts.end()};
    return rulebook_reader{file.filename().string()}.read_again(views);
  }

  rulebook read_rules(fs::path const& file) {
    auto next = load_rules(file);
    // Nothing can have been sold under the rules of a network that has never had a train.
    if (base_ != nullptr && !base_->schedule->services.empty()) {
      auto const conflicts = rulebook_conflicts(*base_->rules, next, today_);
      if (!conflicts.empty()) {
        throw unusable_feed{"rules_changed", fmt::format("{}: {}", file.filename().string(),
                                                         fmt::join(conflicts, "; "))};
      }
    }
    return next;
  }

  // Release 0.1.0 did not store the text.
  std::string formations_in_force() const {
    return base_->formations.empty() ? formations_text(*base_->schedule) : base_->formations;
  }

  import_options options_with(std::optional<fs::path> const& mapping,
                              catalog_preset const* stated) {
    auto out = import_options{.mapping = mapping,
                              .stations = request_.stations,
                              .today = today_,
                              .encoding = source_.encoding,
                              .sold = request_.sold,
                              .stored_decisions = source_.station_map,
                              .agencies = source_.agencies};
    if (request_.agencies) {
      out.agencies.clear();
      for (auto const& typed : *request_.agencies) out.agencies.push_back({typed, typed});
    }
    if (auto const file = request_.station_map ? request_.station_map : find(kStationMapFile)) {
      out.station_decisions = read_station_map(*file, request_.encoding);
    }
    if (stated != nullptr && is_neutral(*stated) &&
        (is_first_ || base_->formations != kBuiltinFormations)) {
      out.preset_formations = formation_catalog::parse(stated->formations, "formations.toml");
    }
    if (keeps_setup_) {
      out.formations_in_force =
          is_first_ && out.preset_formations
              ? out.preset_formations
              : formation_catalog::parse(formations_in_force(), "formations.toml");
    }
    return out;
  }

  imported read_feed(import_options const& options,
                     timetable const* previous,
                     import_progress const& progress) const {
    switch (request_.format) {
      case feed_format::gtfs:
        return import_gtfs(feed_, previous, options, progress);
      case feed_format::cn:
        return import_cn(feed_, previous, options, progress);
      case feed_format::native:
        return import_native(feed_, previous, options, progress);
    }
    std::unreachable();
  }

  supplied_fares read_fares(imported& feed, catalog_preset const& preset, bool keeps_fares) {
    auto const own_types =
        keeps_setup_ ? own_type_codes(*base_->prices) : std::vector<std::string>{};
    if (request_.format == feed_format::native) {
      return {.tables =
                  native_tariff(feed_, feed.schedule, feed.report, source_.encoding,
                                feed.defined_classes, keeps_fares, preset.rounding_step, own_types),
              .has_rules = find_loosely("fares.toml").has_value()};
    }
    if (request_.format != feed_format::gtfs) {
      return {};
    }
    auto const file = request_.fare_map ? request_.fare_map : find("fare_map.toml");
    if (file) {
      source_.fare_map = toml_side_text(*file, "bad_fare_map");
    }
    return read_gtfs_source_fares(
        {.feed = feed_,
         .passengers = request_.keeps_terms ? std::nullopt : find(kPassengerTable),
         .encoding = source_.encoding,
         .fare_map = source_.fare_map,
         .fare_map_name = file ? file->filename().string() : "the stored fare map",
         .own_types = own_types},
        feed, preset.rounding_step);
  }

  tariff read_tariff(imported& feed, catalog_preset const& preset) {
    auto const keeps_fares = keeps_setup_ && can_keep_fares(*base_, feed.schedule);
    auto own = read_fares(feed, preset, keeps_fares);
    if (keeps_fares && are_worse_than(own, *base_->prices)) {
      own = {};
    }
    supplied_.merge(own.table_names());
    if (keeps_fares) {
      return with_kept_fares(std::move(own), *base_, feed);
    }
    auto next = own.tables ? *std::move(own.tables) : tariff{};
    if (request_.format == feed_format::native ? !own.tables : !has_prices(next)) {
      next = with_passenger_types_of(assumed_tariff(feed.schedule, preset), next);
    }
    return keeps_setup_ ? with_kept_passenger_types(std::move(next), *base_->prices) : next;
  }

  std::string read_side_file(side_file const& side, import_report& report) {
    auto const file = request_.keeps_terms ? std::nullopt : find(side.name);
    if (!file) {
      return base_ != nullptr ? base_->*side.text : std::string{};
    }
    supplied_.emplace(side.name);
    auto const code = std::string{side.error_code};
    return is_toml_name(side.name) ? toml_side_text(*file, code)
                                   : table_side_text(*file, code, request_.encoding, report);
  }

  // The importers know only their own files.
  void drop_notes_about_used_files(import_report& report) {
    for (auto const& named : {request_.mapping, request_.stations, request_.fare_map,
                              request_.rules, request_.station_map}) {
      if (named) {
        used_.push_back(*named);
      }
    }
    std::erase_if(report.notes, [this](import_report::finding const& note) {
      auto const is_it = [&](fs::path const& file) {
        auto failure = std::error_code{};
        return fs::equivalent(file, folder_ / note.file, failure);
      };
      return note.reason == "unknown_file" &&
             (std::ranges::any_of(used_, is_it) ||
              (request_.format == feed_format::native && period_end_in(note.file)));
    });
  }

  import_request const& request_;
  catalog_bundle const* base_;
  bool is_first_;  // the installation has no preset yet
  bool keeps_setup_;
  service_day today_;
  source_record source_;  // as it will be stored
  fs::path folder_;
  fs::path feed_;                   // what the importers read
  std::vector<std::string> names_;  // of the files in `folder_`
  std::vector<fs::path> used_;
  std::set<std::string, std::less<>> supplied_;
};

}  // namespace

feed_format detect_format(fs::path const& source) {
  auto const names = open_feed(source)->names();
  auto const has = [&](std::string_view table) {
    return std::ranges::any_of(names, [&](std::string const& name) {
      return find_table(std::span{&name, 1}, table).has_value();
    });
  };
  if (has("stop_times.txt") || has("agency.txt")) {
    return feed_format::gtfs;
  }
  if (has("services.csv")) {
    return feed_format::native;
  }
  if (has("info.csv")) {
    return feed_format::cn;
  }
  throw unusable_feed{"unknown_format",
                      "there is no stop_times.txt (GTFS), services.csv (native) or info.csv (cn)"};
}

imported_bundle import_bundle(import_request const& request,
                              catalog_bundle const* base,
                              import_progress const& progress) {
  auto failure = std::error_code{};
  if (!fs::is_regular_file(request.source, failure)) {
    auto const folder = fs::is_directory(request.source, failure) ? request.source : fs::path{};
    return bundle_importer{request, base, folder}.run(progress);
  }
  // The GTFS importer reads its tables from the archive itself.
  auto const archive =
      unpacked_archive{request.source, request.scratch, [&](std::string_view name) {
                         return request.format != feed_format::gtfs || is_side_file_name(name);
                       }};
  try {
    return bundle_importer{request, base, archive.folder()}.run(progress);
  } catch (unusable_feed const& error) {
    auto message = std::string{error.what()};
    auto const& scratch = archive.folder().native();
    if (auto const at = message.find(scratch); !scratch.empty() && at != std::string::npos) {
      message.replace(at, scratch.size(), "the archive");
    }
    throw unusable_feed{error.code(), message};
  }
}

}  // namespace chepiao
