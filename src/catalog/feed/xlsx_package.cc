#include "catalog/feed/xlsx_package.h"

#include <expat.h>
#include <zip.h>

#include <array>
#include <new>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/import_report.h"
#include "catalog/feed/zip_gate.h"
#include "platform/text/ascii.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr zip_int64_t kXlsxPartsMax = 2'000;
constexpr std::uint64_t kXlsxInflatedMax = std::uint64_t{768} << 20U;
constexpr std::uint64_t kXlsxRatioMattersFrom = std::uint64_t{1} << 20U;
// Expat scans an unfinished tag again with each piece, which takes quadratic time.
constexpr std::uint64_t kXmlTagBytesMax = std::uint64_t{1} << 20U;
constexpr int kXmlDepthMax = 64;

std::string_view without_xml_prefix(std::string_view name) {
  return name.substr(name.find(':') + 1);
}

}  // namespace

void xlsx_package::closer::operator()(zip* archive) const {
  zip_discard(archive);
}

xlsx_package::xlsx_package(std::string bytes, std::string name)
    : bytes_{std::move(bytes)}, name_{std::move(name)} {
  if (bytes_.size() > kBytesMax) {
    refuse_too_large("the file has more than 64 MiB");
  }
  auto* const source = zip_source_buffer_create(bytes_.data(), bytes_.size(), 0, nullptr);
  if (source == nullptr) {
    throw std::bad_alloc{};
  }
  archive_.reset(zip_open_from_source(source, ZIP_RDONLY, nullptr));
  if (!archive_) {
    zip_source_free(source);
    refuse_damaged("it cannot be opened as a zip archive");
  }
  if (zip_get_num_entries(archive_.get(), 0) > kXlsxPartsMax) {
    refuse_too_large(fmt::format("it has more than {} parts", kXlsxPartsMax));
  }
}

bool xlsx_package::has(std::string const& part) const {
  return zip_name_locate(archive_.get(), part.c_str(), ZIP_FL_NOCASE) >= 0;
}

void xlsx_package::refuse_damaged(std::string_view cause) const {
  throw unusable_feed{"xlsx_damaged", fmt::format("{} is damaged: {}", name_,
                                                  blank_controls(shortened(cause, 200)))};
}

void xlsx_package::refuse_too_large(std::string_view cause) const {
  throw unusable_feed{"xlsx_too_large", fmt::format("{} is too large: {}", name_,
                                                    blank_controls(shortened(cause, 200)))};
}

std::string_view xml_attributes::operator[](std::string_view local_name) const {
  for (auto const* pair = pairs_; *pair != nullptr; pair += 2) {
    auto const name = std::string_view{pair[0]};
    if (without_xml_prefix(name) == local_name && !name.starts_with("xmlns:")) {
      return pair[1];
    }
  }
  return {};
}

void xml_part::closer::operator()(zip_file* file) const {
  zip_fclose(file);
}

void xml_part::closer::operator()(XML_ParserStruct* parser) const {
  XML_ParserFree(parser);
}

xml_part::xml_part(xlsx_package& package,
                   std::string name,
                   std::uint64_t bytes_max,
                   xml_handler& handler)
    : package_{package},
      name_{std::move(name)},
      handler_{handler},
      parser_{XML_ParserCreate(nullptr)} {
  if (!parser_) {
    throw std::bad_alloc{};
  }
  auto* const archive = package_.archive_.get();
  auto about = zip_stat_t{};
  if (zip_stat(archive, name_.c_str(), ZIP_FL_NOCASE, &about) != 0) {
    package_.refuse_damaged(name_ + " is missing");
  }
  if (about.size > bytes_max) {
    package_.refuse_too_large(fmt::format("{} unpacks to more than {} bytes", name_, bytes_max));
  }
  auto const ratio = zip_limits{}.ratio;
  auto const packed = std::min<std::uint64_t>(about.comp_size, package_.bytes_.size());
  if (about.size >= kXlsxRatioMattersFrom && about.size / ratio > packed) {
    package_.refuse_too_large(
        fmt::format("{} unpacks to more than {} times its size", name_, ratio));
  }
  bytes_left_ = about.size;
  file_.reset(zip_fopen_index(archive, about.index, 0));
  if (!file_) {
    package_.refuse_damaged(name_ + " cannot be unpacked");
  }
  set_callbacks();
}

// An exception must not unwind through Expat, which is C.
template <typename Event>
void xml_part::dispatch(void* part, Event event) {
  auto& self = *static_cast<xml_part*>(part);
  if (self.failure_) {
    return;
  }
  self.bytes_without_event_ = 0;
  try {
    event(self);
  } catch (...) {
    self.failure_ = std::current_exception();
    XML_StopParser(self.parser_.get(), XML_FALSE);
  }
}

void xml_part::set_callbacks() {
  XML_SetUserData(parser_.get(), this);
  XML_SetStartElementHandler(parser_.get(), [](void* part, char const* name, char const** pairs) {
    dispatch(part, [&](xml_part& self) {
      if (++self.depth_ > kXmlDepthMax) {
        self.package_.refuse_damaged(self.name_ + " is nested too deeply");
      }
      self.handler_.open(without_xml_prefix(name), xml_attributes{pairs});
    });
  });
  XML_SetEndElementHandler(parser_.get(), [](void* part, char const* name) {
    dispatch(part, [&](xml_part& self) {
      --self.depth_;
      self.handler_.close(without_xml_prefix(name));
    });
  });
  XML_SetCharacterDataHandler(parser_.get(), [](void* part, char const* text, int size) {
    dispatch(part,
             [&](xml_part& self) { self.handler_.text({text, static_cast<std::size_t>(size)}); });
  });
  XML_SetStartDoctypeDeclHandler(
      parser_.get(), [](void* part, char const*, char const*, char const*, int) {
        dispatch(part, [](xml_part& self) {
          self.package_.refuse_damaged(self.name_ + " has a document type declaration");
        });
      });
}

bool xml_part::parse_some() {
  if (done_) {
    return false;
  }
  auto buffer = std::array<char, 16'384>{};
  auto const got = zip_fread(file_.get(), buffer.data(), buffer.size());
  auto const size = static_cast<std::uint64_t>(got);
  if (got < 0 || size > bytes_left_) {
    package_.refuse_damaged(name_ + " does not match its size or checksum");
  }
  bytes_left_ -= size;
  bytes_without_event_ += size;
  package_.bytes_inflated_ += size;
  if (package_.bytes_inflated_ > kXlsxInflatedMax) {
    package_.refuse_too_large(fmt::format("it unpacks to more than {} bytes", kXlsxInflatedMax));
  }
  if (bytes_without_event_ > kXmlTagBytesMax) {
    package_.refuse_too_large(name_ + " has a tag of more than 1 MiB");
  }
  done_ = got == 0;
  auto const status = XML_Parse(parser_.get(), buffer.data(), static_cast<int>(got), done_ ? 1 : 0);
  if (failure_) {
    std::rethrow_exception(failure_);
  }
  if (status != XML_STATUS_OK) {
    package_.refuse_damaged(
        fmt::format("{}: {}", name_, XML_ErrorString(XML_GetErrorCode(parser_.get()))));
  }
  return true;
}

void xml_part::parse_all() {
  while (parse_some()) {
  }
}

}  // namespace chepiao
