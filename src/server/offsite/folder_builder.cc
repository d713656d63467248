#include "server/offsite/folder_builder.h"

#include <algorithm>
#include <deque>
#include <future>
#include <iterator>
#include <map>
#include <memory>
#include <system_error>
#include <utility>

#include <sys/stat.h>

#include "platform/base/file_descriptor.h"
#include "platform/journal/sqlite_log.h"
#include "platform/text/byte_view.h"
#include "server/offsite/contents.h"

namespace chepiao::app::offsite {
namespace {

// Visits objects in order, while the next ones are fetched.
void read_ahead(repository const& from, std::vector<std::string> const& names, auto const& visit) {
  constexpr auto kAtOnce = std::size_t{12};
  auto fetching = std::deque<std::future<std::vector<std::byte>>>{};
  for (auto next = names.begin(); next != names.end() || !fetching.empty(); fetching.pop_front()) {
    for (; next != names.end() && fetching.size() < kAtOnce; ++next) {
      fetching.push_back(
          std::async(std::launch::async, [&from, next] { return from.read(*next); }));
    }
    visit(fetching.front().get());
  }
}

class journal_builder {
 public:
  explicit journal_builder(std::filesystem::path const& folder) : table_{folder} {}

  // A base and its first changes overlap.
  void add(journal::row row) {
    constexpr auto kBatchBytes = std::size_t{4} << 20U;
    if (row.seq <= last_) return;
    if (std::exchange(last_, row.seq) == 0) {
      table_.adopt_first(row);
      return;
    }
    bytes_ += sizeof row + row.payload.size();
    rows_.push_back(std::move(row));
    if (bytes_ >= kBatchBytes) flush();
  }

  void flush() {
    if (!rows_.empty()) table_.adopt(std::exchange(rows_, {}));
    table_.keep_house(journal::lull::short_gap);
    bytes_ = 0;
  }

 private:
  journal::sqlite_log table_;
  std::vector<journal::row> rows_;
  std::size_t bytes_ = 0;
  std::uint64_t last_ = 0;
};

class data_folder_builder {
 public:
  data_folder_builder(repository const& from, std::filesystem::path folder)
      : from_{from}, folder_{std::move(folder)} {}

  void apply(contents what) {
    if (what.files) files_ = *std::move(what.files);
    write_files(what.snapshots);
    auto names = std::vector<std::string>{};
    std::ranges::transform(what.row_chunks, std::back_inserter(names), chunk_name);
    read_ahead(from_, names, [this](auto const& bytes) { add_rows(decode(bytes)); });
    for (auto const& [name, changes] : what.databases) {
      auto const file = open(name);
      for (auto const& [number, page] : changes.pages) {
        ::lseek(file->get(), static_cast<off_t>((number - 1) * page.size()), SEEK_SET);
        posix::write_all(file->get(), bytes_of(page), folder_ / name);
      }
      database_sizes_[name] = changes.file_bytes;
    }
    add_rows(std::move(what));
  }

  void finish() {
    for (auto& [name, journal] : journals_) {
      journal.flush();
    }
    journals_.clear();
    for (auto const& [name, bytes] : database_sizes_) {
      resize_file(folder_ / name, bytes);
    }
    write_files(files_);
    if (::syncfs(posix::descriptor{folder_, O_RDONLY}.get()) != 0) posix::fail(folder_, "syncfs");
  }

 private:
  std::filesystem::path with_folders(std::string const& name) const {
    auto path = folder_ / name;
    create_directories(path.parent_path());
    return path;
  }

  std::unique_ptr<posix::descriptor> open(std::string const& name) const {
    auto file = std::make_unique<posix::descriptor>(with_folders(name), O_WRONLY | O_CREAT,
                                                    S_IRUSR | S_IWUSR);
    if (!file->is_open()) posix::fail(folder_ / name, "open");
    return file;
  }

  void add_rows(contents what) {
    for (auto& [name, rows] : what.journals) {
      auto& journal = journals_.try_emplace(name, with_folders(name).parent_path()).first->second;
      for (auto& row : rows) {
        journal.add(std::move(row));
      }
    }
  }

  // Catalog versions share their large files as hard links.
  void write_files(file_set const& files) {
    auto names = std::vector<std::string>{};
    auto targets = std::deque<std::string const*>{};
    auto first_copies = std::map<std::vector<digest256>, std::string>{};
    for (auto const& [name, file] : files) {
      if (name.starts_with("catalogue/") && file.chunks.size() > 1) {
        auto const [first, is_new] = first_copies.emplace(file.chunks, name);
        auto unsupported = std::error_code{};
        if (!is_new) create_hard_link(folder_ / first->second, with_folders(name), unsupported);
        if (!is_new && !unsupported) continue;
      }
      open(name);
      std::ranges::transform(file.chunks, std::back_inserter(names), chunk_name);
      targets.insert(targets.end(), file.chunks.size(), &name);
    }
    read_ahead(from_, names, [&](auto const& bytes) {
      auto const file = open(*targets.front());
      ::lseek(file->get(), 0, SEEK_END);
      posix::write_all(file->get(), bytes, folder_ / *targets.front());
      targets.pop_front();
    });
  }

  repository const& from_;
  std::filesystem::path folder_;
  file_set files_;
  std::map<std::string, std::uint64_t> database_sizes_;
  std::map<std::string, journal_builder> journals_;
};

}  // namespace

void build_folder(repository const& from,
                  std::vector<std::string> const& base_and_changes,
                  std::set<std::string> const& omitted_files,
                  std::filesystem::path const& folder) {
  auto builder = data_folder_builder{from, folder};
  read_ahead(from, base_and_changes, [&](auto const& bytes) {
    auto what = decode(bytes);
    std::erase_if(what.snapshots,
                  [&](auto const& each) { return omitted_files.contains(each.first); });
    builder.apply(std::move(what));
  });
  builder.finish();
}

}  // namespace chepiao::app::offsite
