#include "server/offsite/restore.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "server/offsite/contents.h"
#include "server/offsite/folder_builder.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_check.h"

namespace chepiao::app::offsite {
namespace {

struct restore_route {
  base_name base;
  change_name last{};
  std::vector<std::string> objects{};
};

class route_finder {
 public:
  route_finder(repository const& from, instant until)
      : from_{from}, until_{until}, bases_{from.bases()} {}

  // The newest base that reaches the newest moment. A later run always has the later moments.
  std::optional<restore_route> best() {
    auto out = std::optional<restore_route>{};
    for (auto const& base : bases_ | std::views::reverse) {
      if (out && out->base.run != base.run) break;
      if (base.at > until_ || bad_.contains(to_text(base))) continue;
      auto route = route_from(base);
      if (route && (!out || route->last > out->last)) out = std::move(route);
    }
    return out;
  }

  // The newest moment that the names promise.
  std::optional<change_name> wanted() {
    for (auto const& base : bases_ | std::views::reverse) {
      if (base.at > until_) continue;
      auto out = change_name{base.run, base.ready, base.at};
      for (auto const& each : changes_of(base.run)) {
        if (each.is_point && each.at <= until_) out = std::max(out, each);
      }
      return last_without_base(base.run.number + 1, out.at).value_or(out);
    }
    return std::nullopt;
  }

  // A chunk belongs to the base, or else to the last list of files.
  void avoid(restore_route const& route, std::string const& bad_name) {
    auto const id = parse_chunk_name(bad_name);
    if (!id) {
      bad_.insert(bad_name);
      return;
    }
    auto base = decode(from_.read(route.objects.front()));
    base.files.reset();
    // All bases share the archive, and a server sells without a file of it.
    for (auto const& [name, file] : base.snapshots) {
      if (name.contains("archive/") && std::ranges::count(file.chunks, *id) > 0 &&
          omitted_.insert(name).second) {
        return;
      }
    }
    if (std::ranges::count(base.chunks(), *id) > 0) {
      bad_.insert(route.objects.front());
    } else {
      avoid_files_of(route);
    }
  }

  void avoid_files_of(restore_route const& route) {
    bad_.insert(*std::find_if(route.objects.rbegin(), route.objects.rend(), [](auto const& name) {
      auto const change = parse_change_name(name);
      return !change || change->has_files;
    }));
  }

  std::vector<base_name> const& bases() const { return bases_; }
  std::set<std::string> const& omitted_files() const { return omitted_; }

 private:
  // The last moment of a run whose base is lost, or was not complete. Its first seconds do not
  // count, since any restore may lack as many.
  std::optional<change_name> last_without_base(std::uint64_t run_number, instant after) const {
    constexpr auto kUsualLoss = seconds{5};
    auto out = std::optional<change_name>{};
    auto began = std::map<run_id, instant>{};
    for (auto const& each : from_.changes_in(changes_folder(run_number))) {
      auto const first = began.try_emplace(each.run, each.at).first->second;
      if (each.at > std::max(first + kUsualLoss, out ? out->at : after) && each.at <= until_)
        out = each;
    }
    return out;
  }

  std::vector<change_name> const& changes_of(run_id run) {
    if (!changes_.contains(run)) changes_[run] = from_.changes_in(changes_folder(run));
    return changes_[run];
  }

  std::optional<restore_route> route_from(base_name const& base) {
    auto out = restore_route{.base = base, .objects = {to_text(base)}};
    auto next = base.after + 1;
    for (auto const& each : changes_of(base.run)) {
      if (each.number < next) continue;
      if (each.number > next++ || each.at > until_ || bad_.contains(to_text(each))) break;
      out.objects.push_back(to_text(each));
      if (each.is_point && each.number >= base.ready) out.last = each;
    }
    if (out.last.number == 0) return std::nullopt;
    out.objects.resize(out.last.number - base.after + 1);
    return out;
  }

  repository const& from_;
  instant until_;
  std::vector<base_name> bases_;
  std::map<run_id, std::vector<change_name>> changes_;
  std::set<std::string> bad_;
  std::set<std::string> omitted_;
};

[[noreturn]] void refuse_without_moment(std::vector<base_name> const& bases) {
  if (bases.empty()) {
    throw storage_error{"offsite_empty", "there is no off-site copy in this place",
                        "该位置没有异地副本"};
  }
  throw storage_error{"position_not_in_backup",
                      fmt::format("--until takes an RFC 3339 time from {} on",
                                  to_rfc3339_utc(std::ranges::min(bases, {}, &base_name::at).at)),
                      "--until 早于异地副本中最早的时刻"};
}

std::set<std::filesystem::path> entries_of(std::filesystem::path const& folder) {
  return {std::filesystem::directory_iterator{folder}, std::filesystem::directory_iterator{}};
}

void remove_restored_files(std::filesystem::path const& folder,
                           std::set<std::filesystem::path> const& kept) {
  for (auto const& each : entries_of(folder)) {
    if (!kept.contains(each)) remove_all(each);
  }
}

}  // namespace

restored_copy restore_copy(repository const& from,
                           std::filesystem::path const& folder,
                           std::optional<instant> until) {
  auto finder = route_finder{from, until.value_or(instant::max())};
  auto const wanted = finder.wanted();
  if (!wanted) refuse_without_moment(finder.bases());
  auto const before = entries_of(folder);
  auto fault = std::string{"an object is missing, or was never uploaded"};
  while (auto const route = finder.best()) {
    try {
      build_folder(from, route->objects, finder.omitted_files(), folder);
      require_sound_copy(folder, folder);
      auto const is_whole = route->last.run == wanted->run && route->last.number == wanted->number;
      return {.until = route->last.at,
              .shortfall = is_whole ? ""
                                    : fmt::format("{}, so later changes up to {} are lost", fault,
                                                  to_rfc3339_utc(wanted->at))};
    } catch (bad_object const& e) {
      remove_restored_files(folder, before);
      fault = e.what();
      finder.avoid(*route, e.name);
    } catch (incomplete_folder const&) {  // release 0.4.0 copied the loss of files too
      remove_restored_files(folder, before);
      fault = "the server had lost files";
      finder.avoid_files_of(*route);
    } catch (...) {
      remove_restored_files(folder, before);
      throw;
    }
  }
  throw storage_error{"offsite_damaged", fault + ", and no moment can be restored without it",
                      "异地副本已损坏，没有可恢复的时刻"};
}

}  // namespace chepiao::app::offsite
