#include "server/accounting/zip_folder.h"

#include <zip.h>

#include <cerrno>
#include <cstdlib>
#include <fstream>
#include <memory>
#include <stdexcept>
#include <system_error>
#include <utility>

namespace chepiao::api::books {
namespace {

constexpr auto kEarliestZipDate = zip_uint16_t{(1U << 5U) | 1U};  // 1980-01-01
constexpr auto kFastDeflate = zip_uint32_t{3};
constexpr auto kPlainFileMode = zip_uint32_t{0100644};

std::filesystem::path new_export_folder(std::filesystem::path const& scratch) {
  std::filesystem::create_directories(scratch);
  auto name = (scratch / "export_XXXXXX").string();
  if (::mkdtemp(name.data()) == nullptr) {
    throw std::system_error{errno, std::generic_category(), "cannot create " + name};
  }
  return name;
}

bool add_zip_file(zip_t* archive, std::string const& name, std::filesystem::path const& file) {
  auto* const source = zip_source_file(archive, file.c_str(), 0, -1);
  auto const added = source == nullptr ? -1 : zip_file_add(archive, name.c_str(), source, 0);
  if (added < 0) {
    zip_source_free(source);
    return false;
  }
  auto const at = static_cast<zip_uint64_t>(added);
  return zip_set_file_compression(archive, at, ZIP_CM_DEFLATE, kFastDeflate) == 0 &&
         zip_file_set_dostime(archive, at, 0, kEarliestZipDate, 0) == 0 &&
         zip_file_set_external_attributes(archive, at, 0, ZIP_OPSYS_UNIX, kPlainFileMode << 16U) ==
             0;
}

}  // namespace

zip_folder::zip_folder(std::filesystem::path const& scratch)
    : folder_{new_export_folder(scratch)} {}

zip_folder::~zip_folder() {
  auto ignored = std::error_code{};
  std::filesystem::remove_all(folder_, ignored);
}

std::filesystem::path zip_folder::add(std::string name) {
  names_.push_back(std::move(name));
  return folder_ / std::to_string(names_.size() - 1);
}

void zip_folder::add(std::string name, std::string_view content) {
  auto out = std::ofstream{add(std::move(name)), std::ios::binary};
  if (!(out << content).flush()) {
    throw std::system_error{errno, std::generic_category(), "cannot write a file of an export"};
  }
}

std::optional<std::string> zip_folder::archive(std::uintmax_t bytes_max) const {
  auto const path = folder_ / "archive";
  auto open = std::unique_ptr<zip_t, decltype(&zip_discard)>{
      zip_open(path.c_str(), ZIP_CREATE | ZIP_TRUNCATE, nullptr), &zip_discard};
  if (!open) throw std::runtime_error{"cannot create " + path.string()};
  auto is_whole = true;
  for (auto i = std::size_t{0}; is_whole && i < names_.size(); ++i) {
    is_whole = add_zip_file(open.get(), names_[i], folder_ / std::to_string(i));
  }
  if (!is_whole || zip_close(open.get()) != 0) {
    throw std::runtime_error{std::string{"cannot write an archive: "} + zip_strerror(open.get())};
  }
  [[maybe_unused]] auto* const freed_by_closing = open.release();

  auto const size = std::filesystem::file_size(path);
  if (size > bytes_max) return std::nullopt;
  auto out = std::string(size, '\0');
  if (!std::ifstream{path, std::ios::binary}.read(out.data(), std::ssize(out))) {
    throw std::runtime_error{"cannot read " + path.string()};
  }
  return out;
}

}  // namespace chepiao::api::books
