#include "agency/nlu/people_words.h"

#include <algorithm>
#include <array>
#include <cstddef>

#include "agency/nlu/letters.h"

namespace chepiao::intents {
namespace {

constexpr auto kFamilyNames = std::string_view{
    "王李张刘陈杨赵黄周吴徐孙胡朱高林何郭马罗梁宋郑谢韩唐冯于董萧程曹袁邓许傅沈曾彭吕苏卢蒋蔡贾丁魏"
    "薛叶阎余潘"
    "杜戴夏钟汪田任姜范方石姚谭廖邹熊金陆郝孔白崔康毛邱秦江史顾侯邵孟龙万段雷钱汤尹黎易常武乔贺赖龚"
    "文庞樊兰殷"
    "施陶洪翟安颜倪严牛温芦季俞章鲁葛伍韦申尤毕聂丛焦向柳邢路岳齐梅莫庄辛管祝左涂谷祁时舒耿牟卜詹关"
    "苗凌费纪靳"
    "盛童欧甄项曲成游阳裴席卫查屈鲍位覃霍翁隋植甘景薄单包司柏宁柯阮桂闵解强柴华车冉房边"};
constexpr auto kLongFamilyNames =
    std::to_array<std::string_view>({"欧阳", "司马", "上官", "诸葛", "东方", "皇甫", "尉迟", "公孙",
                                     "慕容", "令狐", "夏侯", "司徒"});
constexpr auto kGivenMost = std::size_t{2};  // characters
constexpr auto kDot =
    std::string_view{"·"};  // in names of other peoples, which are as long as they like

std::vector<std::string_view> characters_of(std::string_view text) {
  auto out = std::vector<std::string_view>{};
  while (!text.empty()) {
    out.push_back(text.substr(0, first_length(text)));
    text.remove_prefix(out.back().size());
  }
  return out;
}

class splitter {
 public:
  explicit splitter(std::string_view run) : signs_{characters_of(run)} {}

  std::vector<std::string> split() const {
    auto out = std::vector<std::string>{};
    for (auto at = std::size_t{0}; at < signs_.size();) {
      auto const end = end_of_name(at);
      if (end == at) {
        return {};
      }
      out.push_back(joined(at, end));
      at = end;
    }
    return out;
  }

 private:
  std::string joined(std::size_t from, std::size_t to) const {
    auto out = std::string{};
    for (auto i = from; i < std::min(to, signs_.size()); ++i) {
      out += signs_[i];
    }
    return out;
  }

  std::size_t family_length(std::size_t at) const {
    if (std::ranges::find(kLongFamilyNames, joined(at, at + 2)) != kLongFamilyNames.end()) {
      return 2;
    }
    return at < signs_.size() && is_family_name(signs_[at]) ? 1 : 0;
  }

  // `at` itself when no name begins there.
  std::size_t end_of_name(std::size_t at) const {
    auto const family = family_length(at);
    auto const left = signs_.size() - at;
    if (family == 0 || left <= family) {
      return at;
    }
    if (left <= family + kGivenMost) {
      return signs_.size();
    }
    for (auto given = std::size_t{1}; given <= kGivenMost; ++given) {
      auto const end = at + family + given;
      if (family_length(end) > 0 && signs_.size() - end > family_length(end)) {
        return end;
      }
    }
    return at;
  }

  std::vector<std::string_view> signs_;
};

}  // namespace

bool is_family_name(std::string_view character) {
  return character.size() > 1 && kFamilyNames.find(character) != std::string_view::npos;
}

std::vector<std::string> names_in(std::string_view run) {
  if (run.find(kDot) != std::string_view::npos) {
    return {std::string{run}};
  }
  return splitter{run}.split();
}

}  // namespace chepiao::intents
