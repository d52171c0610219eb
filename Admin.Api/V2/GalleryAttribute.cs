using System.ComponentModel.DataAnnotations;
using ProductPlatform.Catalogue;

namespace Admin.Api.V2;

/// <summary>The base class puts the number of pictures into the OpenAPI document.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class GalleryAttribute : MaxLengthAttribute
{
    public GalleryAttribute()
        : base(Gallery.MaxCount) =>
        ErrorMessage = $"Use up to {Gallery.MaxCount} addresses, each with one line of 1 to {ProductMembers.Image.MaxLength} characters.";

    public override bool IsValid(object? value) => base.IsValid(value) && (value is not string[] pictures || pictures.All(IsPicture));

    private static bool IsPicture(string picture) =>
        picture.Length > 0 && !picture.Contains('\n') && !ProductMembers.Image.Check(picture).Any();
}
